/** Rewrites the master/slave resources and clones of pcs 0.9. Its ids stay, since a guide's later commands use them. */

const CLONE_OPTION = /^(master-(node-)?max|clone-(node-)?max|clone-min|notify|ordered|interleave|globally-unique)=/;
const KEYWORD = /^(op|meta|master|--master|--clone)$/;

const renamed = (option: string) => option.replace(/^master-(?=(node-)?max=)/, 'promoted-');

const isFlag = (word: string) => word.startsWith('--');

/** An agent such as DRBD's has failed to start until it is promotable, and stays stopped without the cleanup. */
export function asPromotable(call: string, mayChain: boolean): string | null {
  const words = call.split(' ').slice(3);
  const ids = words.filter((word) => !word.includes('=') && !isFlag(word) && word !== 'meta');
  const resource = ids.at(-1);
  if (!resource || ids.length > 2) return null;

  const options = words.filter((word) => word.includes('=') && !isFlag(word)).map(renamed);
  const promotable = [
    `pcs resource promotable ${resource}`,
    ids.length === 2 ? ids[0] : `${resource}-master`,
    ...(options.length > 0 ? ['meta', ...options] : []),
    ...words.filter(isFlag),
  ].join(' ');

  return mayChain ? `${promotable} && pcs resource cleanup ${resource}` : promotable;
}

/** `resource create` with `master`, `--master` or `--clone`. Guides also give the clone's options after `meta`. */
export function createdAsClone(call: string): string | null {
  const [, , , id, agent, ...words] = call.split(' ');
  if (!agent || words.some((word) => word.startsWith('--group'))) return null;

  const ofResource: string[] = [];
  const ofClone: string[] = [];
  const flags: string[] = [];
  let cloneId = words.includes('--clone') ? undefined : `${id}-master`;
  let keyword = '';

  for (const word of words) {
    if (KEYWORD.test(word)) keyword = word;

    const followsClone = /master|clone/.test(keyword);
    if (word === keyword && followsClone) continue;

    if (isFlag(word)) flags.push(word);
    else if (keyword === 'master' && !word.includes('=')) cloneId = word;
    else if (keyword === 'master' || (keyword !== '' && CLONE_OPTION.test(word))) ofClone.push(renamed(word));
    else ofResource.push(word);
  }

  const resource = ofResource.filter((word, at) => word !== 'meta' || ofResource[at + 1]?.includes('='));
  const clone = cloneId === undefined ? ['clone'] : ['promotable', cloneId];
  return ['pcs resource create', id, agent, ...resource, ...clone, ...ofClone, ...flags].join(' ');
}
