package assets

import (
	"io/fs"
	"slices"
	"strings"
)

// customFiles are the tables that a system may replace. Rules, staff groups and languages are fixed, because the code
// depends on their keys.
var customFiles = []string{organisationsFile, sitesFile, airportsFile, outcodesFile, rentalAreasFile, outcodeAreaFile}

// Load reads the reference files of a folder. A file may be any of
// organisations.csv, sites.csv, airports.csv, outcodes.csv, rental_areas.csv
// and outcode_area.csv, UTF-8 with or without a byte-order mark, at most
// 16 MiB and 200,000 rows; it replaces the built-in table of that name. What
// the folder lacks is built in. An error is a *Problems that names file, line,
// column and what to do.
func Load(dir fs.FS) (*Reference, error) {
	files, err := builtinFiles()
	if err != nil {
		return nil, err
	}
	p := &Problems{}
	entries, err := fs.ReadDir(dir, ".")
	if err != nil {
		p.add("Reference folder", 0, "", "The folder cannot be read. Check that it exists and that you have permission to open it")
		return nil, p
	}
	custom := &customFolder{dir: dir, names: map[string]string{}}
	for _, e := range entries {
		if name := strings.ToLower(e.Name()); !e.IsDir() && slices.Contains(customFiles, name) {
			custom.names[name] = e.Name()
		}
	}
	if len(custom.names) == 0 {
		p.add("Reference folder", 0, "", "The folder does not contain any reference files. Use one of these file names: %s", strings.Join(customFiles, ", "))
		return nil, p
	}
	return load(files, custom)
}
