# Reads what `go test -bench -benchmem -count N` prints and writes one line per
# package, benchmark and unit: the median of the N values, tab-separated, in
# the order in which they first came.
#
# A line reads: BenchmarkName-2   1234   5678 ns/op   90 B/op   12 allocs/op
#
# A figure of Name that follows one of LastName also gives "UNIT:last", their ratio, even if its package has moved.
# Dividing the two medians instead misleads if the machine changes speed.

function keep(unit, figure,    key) {
	key = pkg "\t" name "\t" unit
	if (!(key in count)) order[++keys] = key
	value[key, ++count[key]] = figure
}

/^pkg: / { pkg = $2 }

/^Benchmark/ {
	name = $1
	sub(/-[0-9]+$/, "", name)
	sub(/^Benchmark/, "", name)
	sub(/^[^ \t]+/, "")
}

# If a benchmark logs something, its figures come on a later line than its name.
/^[ \t]*[0-9]+[ \t]+-?[0-9][0-9.e+]* / {
	for (i = 2; i < NF; i += 2) {
		keep($(i + 1), $i)
		earlier = "Last" name "\t" $(i + 1)
		if (unpaired[earlier] > 0) keep($(i + 1) ":last", $i / unpaired[earlier])
		unpaired[earlier] = 0
		unpaired[name "\t" $(i + 1)] = $i + 0
	}
}

END {
	for (k = 1; k <= keys; k++) {
		key = order[k]
		n = count[key]
		for (i = 2; i <= n; i++) {
			v = value[key, i]
			for (j = i - 1; j >= 1 && value[key, j] + 0 > v + 0; j--) value[key, j + 1] = value[key, j]
			value[key, j + 1] = v
		}
		median = n % 2 ? value[key, (n + 1) / 2] : (value[key, n / 2] + value[key, n / 2 + 1]) / 2
		printf "%s\t%.10g\t%d\n", key, median, n
	}
}
