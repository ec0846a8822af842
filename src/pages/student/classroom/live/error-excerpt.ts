const ERROR_LINE = /^.*\berror:/im;
/** A status report succeeds, and has its bad news far below its heading. */
const TROUBLE_LINE = /^ *\* .*\b(UNCLEAN|OFFLINE|FAILED|Stopped)\b|^Failed \w+ Actions:/m;

/** A failed command's output as plain text. The live view has room for few lines, so notices before the error are left out. */
export function errorExcerpt(output: string): string {
  const plain = output.replace(/\x1b\[[0-?]*[ -/]*[@-~]|\x1b\][^\x07]*\x07|[\x00-\x08\x0b-\x1f]/g, '');
  const first = ERROR_LINE.exec(plain) ?? TROUBLE_LINE.exec(plain);
  return plain.slice(first?.index).trim();
}
