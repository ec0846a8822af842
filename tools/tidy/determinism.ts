import { isSimulated, layerOf } from './layers';
import type { Finding, Rule } from './source';

const TIME = 'world.epoch + world.now';
const CONCURRENCY = 'process.concurrently';

/** Sources of nondeterminism, and what to use instead. */
const INSTEAD = new Map([
  ['Math.random', 'randomWord(world) of kernel/random.ts'],
  ['Date.now', TIME],
  ['Promise.all', CONCURRENCY],
  ['Promise.race', CONCURRENCY],
  ['Promise.any', CONCURRENCY],
  ['Promise.allSettled', CONCURRENCY],
]);
const LOCALE = /^(localeCompare|toLocale\w*)$/;

/**
 * Below the engine, time, randomness and scheduling must come from the kernel. Timers and other globals are banned in
 * biome.json instead, because Biome can tell globals from locals.
 */
export const determinism: Rule = (source) => {
  const layer = layerOf(source.path);
  if (layer === undefined || !isSimulated(layer) || source.isTest) return [];
  const found: Finding[] = [];
  source.visit({
    MemberExpression: (node) => {
      const { object, property } = node;
      if (property.type !== 'Identifier') return;
      const name = object.type === 'Identifier' ? `${object.name}.${property.name}` : '';
      const instead = LOCALE.test(property.name)
        ? 'a locale-independent function: results differ between browsers'
        : INSTEAD.get(name);
      if (instead) found.push(source.finding(property, `${name || property.name} in ${layer}/: use ${instead}`));
    },
    NewExpression: (node) => {
      if (node.callee.type === 'Identifier' && node.callee.name === 'Date' && node.arguments.length === 0)
        found.push(source.finding(node, `new Date() in ${layer}/: use ${TIME}`));
    },
  });
  return found;
};
