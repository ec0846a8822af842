import type { Config, Host, Plan, Sections } from './config';
import { SECTION_NAMES } from './options';

const block = (head: string, lines: readonly string[]) => [`${head} {`, ...lines.map((line) => `    ${line}`), '}'];
const setting = (name: string, value: string) => `${name.padEnd(16)} ${value.padStart(3)};`;
const quoted = (value: string) => (/[\s"\\;#]|^$/.test(value) ? JSON.stringify(value) : value);

function sectionLines(sections: Sections, names = SECTION_NAMES): string[] {
  return names.flatMap((name) =>
    sections[name]
      ? block(
          name,
          Object.entries(sections[name]).map(([option, value]) => setting(option, quoted(value))),
        )
      : [],
  );
}

function hostLines({ name, device, disk, 'meta-disk': metaDisk, address }: Host): string[] {
  return block(`on ${name}`, [
    setting('device', `/dev/drbd${device} minor ${device}`),
    setting('disk', disk),
    setting('meta-disk', metaDisk),
    setting('address', `ipv4 ${address.address}:${address.port}`),
  ]);
}

export function dumpCommon({ path, common }: Config): string {
  return `# ${path}\n${[...sectionLines(common, ['global']), '', ...block('common', sectionLines(common))].join('\n')}\n\n`;
}

export function dumpResource({ name, place, own, hosts, sections }: Plan): string {
  const lines = block(`resource ${name}`, [...hosts.flatMap(hostLines), ...sectionLines(sections)]);
  return `# resource ${name} on ${own.name}: not ignored, not stacked\n# defined at ${place}\n${lines.join('\n')}\n\n`;
}
