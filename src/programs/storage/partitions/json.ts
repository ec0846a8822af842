/** JSON as parted and sfdisk write it. */
export function showJson(value: object): string {
  const text = JSON.stringify(value, null, 3).replace(/\},\n +\{/g, '},{');
  return `${text.replace(/^ +"[\w-]+",?$/gm, ' $&')}\n`;
}
