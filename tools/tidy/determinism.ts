import { isSimulated, roomOf } from './layers';
import type { Finding, Rule } from './source';

const TIME = 'world.epoch + world.now';
const CONCURRENCY = 'process.concurrently';

/** What would give the same world another future elsewhere, and what the simulation uses instead. */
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
 * Below the engine there is no clock, no chance and no order of promises but the kernel's. Timers and other globals are
 * denied there by biome.json, since it knows which names are global.
 */
export const bans: Rule = (source) => {
  const room = roomOf(source.path);
  if (room === undefined || !isSimulated(room) || source.isTest) return [];
  const found: Finding[] = [];
  source.visit({
    MemberExpression: (node) => {
      const { object, property } = node;
      if (property.type !== 'Identifier') return;
      const name = object.type === 'Identifier' ? `${object.name}.${property.name}` : '';
      const instead = LOCALE.test(property.name)
        ? "an order of ours: locales aren't the same everywhere"
        : INSTEAD.get(name);
      if (instead) found.push(source.finding(property, `${name || property.name} in ${room}/: use ${instead}`));
    },
    NewExpression: (node) => {
      if (node.callee.type === 'Identifier' && node.callee.name === 'Date' && node.arguments.length === 0)
        found.push(source.finding(node, `new Date() in ${room}/: use ${TIME}`));
    },
  });
  return found;
};
