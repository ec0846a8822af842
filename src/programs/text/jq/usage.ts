/** jq's answer to `--help`. */
export const usage = `jq - commandline JSON processor [version 1.6]

Usage:	jq [options] <jq filter> [file...]
	jq [options] --args <jq filter> [strings...]
	jq [options] --jsonargs <jq filter> [JSON_TEXTS...]

Reads JSON values from the files, or from standard input, runs the filter
on each of them and prints what it yields. For example:

	ip -j address | jq -r '.[].ifname'

Input:
  -n               read nothing; the filter runs once, on null
  -s               collect every value in one array first
  -R               take each line as a string instead of parsing it

Output:
  -c               one line for each result
  -r               print strings without quotes and escapes
  -S               list an object's keys in alphabetical order
  -C               always use colours
  -M               never use colours
  --tab            indent with tabs
  -e               exit with 1 if the last result is false or null

Variables (also in $ARGS.named and $ARGS.positional):
  --arg a v        $a is the string v
  --argjson a v    $a is v, parsed as JSON
  --slurpfile a f  $a is an array of the values in the file f
  --rawfile a f    $a is the text of the file f
  --args           the words after the filter are positional strings
  --jsonargs       the same, each parsed as JSON
  --               no options follow
`;
