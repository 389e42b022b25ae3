# Writes docs/bench.md: awk -v machine=TEXT -f bench_page.awk MEDIANS bench_page.txt
#
# MEDIANS is the output of medians.awk. Lines of the page are copied, except for rows:
#
#   words ; figure ; unit ; aim
#
# A figure is BENCHMARK METRIC, or two of those with " / " between them. Both are patterns, and the worst match counts.
# The aim is the most that is wanted, or with ">" the least. Alone, ">" only makes the lowest match the worst.
# After "last ", the aim limits the worst ratio to the last release. A row with no measurement is left out.

function worst(figure, least,    pattern, i, found) {
	split(figure, pattern, " ")
	found = ""
	for (i = 1; i <= medians; i++)
		if (name[i] ~ "^(" pattern[1] ")$" && metric[i] ~ "^(" pattern[2] ")$" &&
			(found == "" || (least ? value[i] < found : value[i] > found))) found = value[i]
	return found
}

function measured(figure, unit, least,    parts, ratio, top, bottom) {
	ratio = split(figure, parts, " / ") == 2
	top = worst(parts[1], least)
	bottom = 1
	if (ratio) bottom = worst(parts[2])
	else if (figure ~ / ns\//) bottom = unit == "ms" ? 1e6 : 1e9
	else if (figure ~ / µs\//) bottom = 1e3
	if (top == "" || bottom + 0 == 0) return ""
	return top / bottom
}

function with_last(figure,    pattern) {
	split(figure, pattern, " ")
	return pattern[1] " (" pattern[2] "):last"
}

# rounded does not hide that a figure misses an aim.
function rounded(figure, aim,    shown) {
	shown = sprintf(figure < 100 ? "%.3g" : "%.0f", figure)
	return aim != "" && shown + 0 == aim + 0 ? figure : shown
}

/^RELEASE / { release = $2; next }

FILENAME == ARGV[1] {
	split($0, cell, "\t")
	name[++medians] = cell[2]; metric[medians] = cell[3]; value[medians] = cell[4] + 0
	next
}

/^## / { heading = "\n" $0 "\n\n| Work | Measured | Aim |\n|---|---|---|\n"; next }

split($0, cell, / +; */) < 4 { sub(/MACHINE/, machine); print; next }

{
	aim = cell[4]
	least = sub(/^>/, "", aim)
	compared = sub(/^last /, "", aim)
	got = measured(cell[2], cell[3], least)
	if (got == "") { print "Not measured: " cell[1] | "cat >&2"; next }
	judged = compared ? worst(with_last(cell[2])) : got
	if (judged == "") aim = ""
	missed = aim != "" && (least ? judged < aim + 0 : judged > aim + 0)
	shown = rounded(got, missed && !compared ? aim : "") (cell[3] == "%" ? "" : " ") cell[3]
	if (compared && aim != "") shown = shown ", " rounded(judged, missed ? aim : "") " times " release
	printf "%s| %s | %s%s | %s%s%s |\n", heading, cell[1], shown, missed ? " **missed**" : "",
		least && aim != "" ? "at least " : "", aim, compared && aim != "" ? " times" : ""
	heading = ""
}
