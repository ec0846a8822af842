import { entryOf } from '../../../kernel/records';
import type { Config } from './config';
import { SECTION_NAMES } from './options';
import type { Plan } from './plans';
import type { Host, Volume } from './resource';
import type { Sections } from './sections';

const block = (head: string, lines: readonly string[]) => [`${head} {`, ...lines.map((line) => `    ${line}`), '}'];
const setting = (name: string, value: string) => `${name.padEnd(16)} ${value.padStart(3)};`;
const quoted = (value: string) => (/[\s"\\;#]|^$/.test(value) ? JSON.stringify(value) : value);

function sectionLines(sections: Sections, names = SECTION_NAMES): string[] {
  return names.flatMap((name) =>
    entryOf(sections, name)
      ? block(
          name,
          Object.entries(entryOf(sections, name) ?? {}).map(([option, value]) => setting(option, quoted(value))),
        )
      : [],
  );
}

function volumeLines({ device, disk, 'meta-disk': metaDisk }: Volume): string[] {
  return [
    setting('device', `/dev/drbd${device} minor ${device}`),
    setting('disk', disk),
    ...(metaDisk ? [setting('meta-disk', metaDisk)] : []),
  ];
}

function hostLines({ name, volumes, address }: Host): string[] {
  const areNumbered = volumes.some(({ number }) => number > 0);
  return block(`on ${name}`, [
    ...volumes.flatMap((volume) =>
      areNumbered ? block(`volume ${volume.number}`, volumeLines(volume)) : volumeLines(volume),
    ),
    setting('address', `ipv4 ${address.address}:${address.port}`),
  ]);
}

export function dumpCommon({ path, common }: Config): string {
  return `# ${path}\n${[...sectionLines(common, ['global']), '', ...block('common', sectionLines(common))].join('\n')}\n\n`;
}

export function dumpResource({ name, place, own, hosts, meshes, sections }: Plan): string {
  const lines = block(`resource ${name}`, [
    ...hosts.flatMap(hostLines),
    ...(hosts.length > 2
      ? meshes.flatMap((mesh) => block('connection-mesh', [`hosts ${mesh.map((end) => end.name).join(' ')};`]))
      : []),
    ...sectionLines(sections),
  ]);
  return `# resource ${name} on ${own.name}: not ignored, not stacked\n# defined at ${place}\n${lines.join('\n')}\n\n`;
}
