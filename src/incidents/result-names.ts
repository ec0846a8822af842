/** Pacemaker 3 reworded the results of operations, and releases before 2.1 say "master". An account uses the words of 2.1. */
const RENAMED: readonly (readonly [RegExp, string])[] = [
  [/^Timed out/, 'Timed Out'],
  [/^Error occurred/, 'error'],
  [/^Unimplemented$/, 'unimplemented feature'],
  [/^Failed in promoted role/, 'promoted (failed)'],
  [/^Service is active but might fail soon/, 'OCF_DEGRADED'],
  [/^Service is promoted but might fail soon/, 'promoted (degraded)'],
  [/^(Unknown exit status|No exit status available)/, 'unknown'],
  [/^master/, 'promoted'],
];

export function resultName(text: string): string {
  const renamed = RENAMED.reduce((name, [before, after]) => name.replace(before, after), text);
  return renamed.replace(/^(OK|Not |Promoted|Error|Invalid |Insufficient )/, (word) => word.toLowerCase());
}
