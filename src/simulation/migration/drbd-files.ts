/** Corrects what the hints and the cure of releases before 1.4.0 wrote into DRBD's files, and drbdadm refuses. */
import { isDrbd9 } from '../../storage/drbd/states';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { changeDirectory, type DirectoryChange, mapEntries, mapStates, mapSystems, withFields } from './systems';

const CURE =
  'common { net { protocol C; fencing resource-and-stonith; } handlers { fence-peer "/usr/lib/drbd/crm-fence-peer.9.sh"; unfence-peer "/usr/lib/drbd/crm-unfence-peer.9.sh"; } }';

const CURE_IN_8 =
  'common { net { protocol C; } disk { fencing resource-and-stonith; } handlers { fence-peer "/usr/lib/drbd/crm-fence-peer.sh"; unfence-peer "/usr/lib/drbd/crm-unfence-peer.sh"; } }';

/** The hints put these two sections first in a resource, even if it had them already. */
const HINT =
  /(?<=^resource\b.*\n(?:\s*(?:net|handlers) \{.*\}\n)*) *net \{ (fencing resource-[a-z-]+;) \}\s+handlers \{ (fence-peer \S+crm-fence-peer\.9\.sh; unfence-peer \S+crm-unfence-peer\.9\.sh;) \}\n/gm;

const withoutComments = (text: string) => text.replace(/#.*/g, (comment) => ' '.repeat(comment.length));

/** Adds settings to a section of `resource`, unless it has them: the later ones counted. Undefined if it has no such section. */
function withSettings(resource: string, section: string, settings: string): string | undefined {
  const sections = withoutComments(resource).matchAll(/\b(\w+)\s*\{(?=([^}]*))/dg);
  const found = [...sections].find(([, name]) => name === section);
  const [start] = found?.indices?.[2] ?? [];
  if (start === undefined) return undefined;

  const present = new Set(found?.[2]?.split(';').map((setting) => setting.trim().split(/\s/)[0]));
  const missing = settings.split(/(?<=;) /).filter((setting) => !present.has(setting.split(' ')[0]));
  return resource.slice(0, start) + missing.map((setting) => ` ${setting}`).join('') + resource.slice(start);
}

function withMergedHints(resource: string): string {
  // A hint may have been applied several times, and each merges into what follows it.
  return [...resource.matchAll(HINT)].reduceRight((text, { index, 0: hint, 1: fencing = '', 2: handlers = '' }) => {
    const rest = text.slice(index + hint.length);
    const withNet = withSettings(rest, 'net', fencing);
    const withHandlers = withSettings(withNet ?? rest, 'handlers', handlers);
    if (withNet === undefined && withHandlers === undefined) return text;

    const net = withNet === undefined ? `  net { ${fencing} }\n` : '';
    const kept = withHandlers === undefined ? `  handlers { ${handlers} }\n` : '';
    return text.slice(0, index) + net + kept + (withHandlers ?? withNet);
  }, resource);
}

const inDrbdFiles =
  (change: (text: string) => string): DirectoryChange =>
  (root) =>
    changeDirectory(root, ['etc', 'drbd.d'], (folder) =>
      mapEntries(folder, (file) => (file.kind === 'file' ? withFields(file, { content: change(file.content) }) : file)),
    );

const mergeHints = inDrbdFiles((text) =>
  text
    .split(/^(?=resource\b)/m)
    .map(withMergedHints)
    .join(''),
);

const adaptCure = inDrbdFiles((text) => text.replace(CURE, CURE_IN_8));

export const correctDrbdFiles = (world: World): World =>
  mapStates(mapSystems(world, mergeHints), (state) =>
    isDrbd9(state as Machine) ? state : withFields(state, { root: adaptCure(state.root) }),
  );
