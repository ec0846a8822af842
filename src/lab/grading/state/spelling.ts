import { prefixOfNetmask } from '../../../network/addresses';

/** One spelling for the values of a machine's key that mean the same. */
export function plainSpelling(key: string, value: string): string {
  if (/^user \S+ shell$/.test(key)) return value.replace(/^\/usr(?=\/s?bin\/)/, '');
  if (key.startsWith('export '))
    return value.replace(/(?<=\/)255\.[\d.]+/g, (mask) => String(prefixOfNetmask(mask) ?? mask));
  return value;
}
