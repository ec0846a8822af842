/** An option was set, but under another name, in another place, or with another meaning in mind. */
import { isSame } from '../../../analysis/facts/meaning';
import { effectsBetween, factOf, factsOf } from '../../../lab/effects';
import { isOfCluster, nameIn, topicOf } from '../../../lab/effects/fact';
import type { World } from '../../../world/world';
import { isTypo } from '../../edits/tokens';
import type { Mechanism, Mechanisms } from './mechanism';

const isMisspelling = (wrong: string, right: string) => isTypo(wrong, right) || right.endsWith(`-${wrong}`);

const misspelled: Mechanism = ({ subject, key, name, wants }, { world, cured }) => {
  const namesIn = (each: World) => factsOf(each, subject, topicOf(key)).map((fact) => nameIn(fact.key));
  const wrong = wants ? namesIn(world).find((each) => isMisspelling(each, name)) : name;
  const right = wants ? name : namesIn(cured).find((each) => isMisspelling(name, each));

  return wrong !== undefined && right !== undefined && { wrong, right };
};

const givenAs =
  (wrong: string, right: string): Mechanism =>
  ({ subject, name }, { world, cured }) => {
    const valueIn = (each: World, topic: string) => factOf(each, subject, `${topic} ${name}`).now;
    return !!valueIn(world, wrong) && !!valueIn(cured, right) && valueIn(cured, right) !== valueIn(world, right);
  };

const defaultOverridden: Mechanism = ({ key, has }, { world, line }) => {
  const option = key.split(' ').at(-1);
  const isOperation = topicOf(key) === 'op';
  const general = factOf(world, 'cluster', isOperation ? `default op ${option}` : `default ${option}`).now;
  // Many clusters have a default stickiness, which the student needn't have meant to use.
  const isMeant = line ? line.command.includes('defaults') : isOperation;

  return isMeant && typeof general === 'string' && has !== '' && !isSame(world, general, has);
};

const counted: Mechanism = ({ has, wants }) => {
  const count = Number(has) - 1;
  if (!(Number.isInteger(count) && count > 0 && wants)) return false;

  return { restarts: { ko: `${count}번`, en: ['once', 'twice'][count - 1] ?? `${count} times` } };
};

/** The line has the wanted name and value, but was typed into a file, and the cluster has another configuration. */
const unpushed: Mechanism = ({ subject, key, has, wants, resource }, { world, cured, line, origin }) => {
  if (!line?.command.startsWith('pcs -f ') || line.error || origin || has || !isOfCluster(subject)) return false;

  const words = `${resource} ${key.replace(/^\S+/, '')} ${wants.replace(/^(true|score=INFINITY)$/, '')}`.split(' ');
  const isOnlyMissing = effectsBetween(world, cured).every((each) => topicOf(each.key) !== topicOf(key) || each.now);
  return isOnlyMissing && words.every((word) => line.command.includes(word));
};

export const OPTION_MECHANISMS: Mechanisms = {
  unpushed,
  misspelled,
  'given-as-parameter': givenAs('parameter', 'meta'),
  'given-as-meta': givenAs('meta', 'parameter'),
  'wrong-scope': (_, { origin }) => origin === 'scope',
  'left-over': (_, { origin, isDecisive }) => origin === 'leftover' && Boolean(isDecisive),
  'default-overridden': defaultOverridden,
  'default-removed': ({ wants }) => wants === '',
  counted,
};
