import type { Program } from '../../../shell/process';

export const dnsdomainname: Program = async (process) => {
  const { hostname } = process.machine;
  const at = hostname.indexOf('.');
  if (at >= 0) await process.stdout.write(`${hostname.slice(at + 1)}\n`);
  return 0;
};
