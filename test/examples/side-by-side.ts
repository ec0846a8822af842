/**
 * A known difference: we pad the two columns of `diff -y` and `sdiff` with spaces, and GNU with tabs. For those commands
 * only, this reduces each run of blanks to one space.
 */
export function withoutPadding(command: string, output: string): string {
  return /\b(sdiff|diff( --\S+)* -y) /.test(command) ? output.replace(/[ \t]+/g, ' ') : output;
}
