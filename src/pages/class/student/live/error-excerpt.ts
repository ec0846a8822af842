/** A failed command's output as plain text. The live view has room for few lines, so notices before the error are left out. */
export function errorExcerpt(output: string): string {
  const plain = output.replace(/\x1b\[[0-?]*[ -/]*[@-~]|\x1b\][^\x07]*\x07|[\x00-\x08\x0b-\x1f]/g, '');
  return plain.slice(Math.max(plain.search(/^.*\berror:/im), 0)).trim();
}
