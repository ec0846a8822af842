/** Rules about resources that need each other, as far as their parameters tell. */

import { type Need, needsOf } from '../../../agents/facts/needs';
import type { Primitive } from '../../../pacemaker/scheduler/model/resource';
import { Role } from '../../../pacemaker/scheduler/model/role';
import { INFINITY } from '../../../pacemaker/scheduler/model/score';
import { cloneOf, isPromotable, primitivesOf } from '../../../pacemaker/scheduler/model/tree';
import { asTranslated, inBoth, type Translated } from '../../../text/translated';
import { notOrdered } from '../../causes/catalog';
import { pathOf } from '../../facts/meaning';
import { companionsOf, isOrdered, predecessorsOf } from '../../facts/relations';
import { colocateWith, orderAfter, setMeta } from '../commands';
import { bySubject, listed, type Observation, type Rule, run } from '../rule';
import { type Configuration, idsOf, isDisabled, ofType, originOf, parameterOf } from './configuration';
import { mirrorsWith } from './mirrors';

const ORDER_SOURCE =
  'Pacemaker Explained, Resource Constraints: Specifying the Order in which Resources Should Start/Stop';

const SOME_MIRROR: Translated = { ko: 'DRBD', en: 'a DRBD resource' };

const isInside = (path: string, directory: string) => `${path}/`.startsWith(`${directory.replace(/\/+$/, '')}/`);

/** The primitives of which one can meet a need. */
function providersFor(configuration: Configuration, user: Primitive, need: Need): Primitive[] {
  const value = (primitive: Primitive, name: string) => parameterOf(configuration, primitive, name) ?? '';
  if (need.kind === 'agent') {
    const { type, parameter } = need;
    return ofType(configuration, type).filter((each) => !parameter || value(each, parameter[0]) === parameter[1]);
  }

  const { path } = need;
  if (need.kind === 'path')
    return ofType(configuration, 'Filesystem').filter(
      (each) => value(each, 'directory') !== '' && isInside(path, value(each, 'directory')),
    );

  const volumes = ofType(configuration, 'LVM-activate', 'LVM').filter((each) =>
    pathOf(path).startsWith(`/dev/${value(each, 'vgname') || value(each, 'volgrpname')}/`),
  );
  return volumes.length > 0 ? volumes : mirrorsWith(configuration, user, path);
}

/** For each thing that a primitive needs, the primitives of which one provides it. */
function providersOf(configuration: Configuration, user: Primitive): Primitive[][] {
  const needs = needsOf(user.agent.type, (name) => parameterOf(configuration, user, name) ?? '');
  return needs.map((need) => providersFor(configuration, user, need));
}

/** The needs that nothing guarantees, one for each pair of outermost resources, since one constraint cures them all. */
function unprotected(
  configuration: Configuration,
  isProtected: (configuration: Configuration, user: Primitive, provider: Primitive) => boolean,
  fix: (user: Primitive, provider: Primitive) => string,
  text: (user: Primitive, provider: Translated, candidates: readonly Primitive[]) => Translated,
): Observation[] {
  const needs = configuration.services.flatMap((user) =>
    providersOf(configuration, user).flatMap((providers) =>
      providers[0] && !providers.some((each) => isProtected(configuration, user, each))
        ? { user, provider: providers[0], providers }
        : [],
    ),
  );
  const pairs = [...Map.groupBy(needs, ({ user, provider }) => `${user.top.baseId}:${provider.top.baseId}`)];
  return pairs.map(([subject, group]) => {
    const [{ user, provider, providers }] = group;
    const resources = idsOf(group.flatMap((need) => [need.user, need.provider]));
    if (provider.agent.type === 'drbd' && idsOf(providers).length > 1)
      return { subject, resources: idsOf([user, ...providers]), ...text(user, SOME_MIRROR, providers) };

    const described = text(user, asTranslated(provider.baseId), providers);
    return { subject, resources, fix: fix(user, provider), ...described };
  });
}

function isColocated(configuration: Configuration, user: Primitive, provider: Primitive): boolean {
  const clone = cloneOf(provider);
  // An instance on every node makes the order enough.
  if (clone && !clone.promotable && clone.cloneMax >= configuration.members.length) return true;
  const companions = companionsOf(configuration, user, true);
  if (!companions.has(provider.baseId)) return false;
  if (!isPromotable(provider) || user.top === provider.top) return true;
  return configuration.cluster.constraints.colocations.some(
    ({ dependent, primary, dependentRole, primaryRole, score }) =>
      score >= INFINITY &&
      ((primary.top === provider.top && primaryRole === Role.Promoted) ||
        (dependent.top === provider.top && dependentRole === Role.Promoted)),
  );
}

function lacksOrder(
  { cluster }: Configuration,
  user: Primitive,
  provider: Translated,
  candidates: readonly Primitive[],
): Translated {
  const isAdvisory = cluster.constraints.orderings.some(
    (each) =>
      each.form === 'pair' &&
      each.kind === 'Optional' &&
      each.direction === 'forward' &&
      each.next.resource.top === user.top &&
      candidates.some(({ top }) => top === each.first.resource.top),
  );
  if (!isAdvisory) return inBoth((language) => notOrdered(user.baseId, provider[language])[language]);

  return {
    ko: `${user.baseId} 리소스에는 ${provider.ko} 리소스가 필요하지만, 둘의 순서는 권고(kind=Optional 또는 점수 0)일 뿐이어서 함께 시작할 때만 적용됩니다.`,
    en: `${user.baseId} needs ${provider.en}, but their order is only advisory (kind=Optional, or a score of 0), so it holds only when both start together.`,
  };
}

export const DEPENDENCY_RULES = {
  'storage-not-ordered': {
    reason: {
      ko: '필요한 리소스보다 먼저 시작하거나 나중에 중지할 수 있습니다. 그러면 시작이 실패하거나 중지가 실패해 노드가 펜싱됩니다.',
      en: 'The one can start before the other is there, or stop after it has gone. Then the start fails, or the stop fails and the node is fenced.',
    },
    source: ORDER_SOURCE,
    cure: {
      ko: '한 그룹 안에서는 필요한 리소스를 앞에 두고, 그 밖에는 `pcs constraint order` 명령으로 순서를 지정합니다. DRBD는 `promote` 뒤에 시작합니다.',
      en: 'Within a group, put the one that is needed first. Otherwise add `pcs constraint order`. For DRBD, order after its `promote`.',
    },
    check: (configuration) =>
      unprotected(configuration, isOrdered, orderAfter, (...need) => lacksOrder(configuration, ...need)),
  },
  'storage-not-colocated': {
    reason: {
      ko: '순서 제약 조건은 노드를 정하지 않으므로, 리소스가 스토리지가 없는 노드에 배치될 수 있습니다.',
      en: "An order doesn't choose the node, so the resource can be placed away from its storage.",
    },
    source: ORDER_SOURCE,
    cure: {
      ko: '두 리소스를 한 그룹에 넣거나 `pcs constraint colocation add` 명령을 사용합니다. DRBD는 `Promoted` 역할과 함께 둡니다.',
      en: 'Put them in one group, or add `pcs constraint colocation`. For DRBD, colocate with its `Promoted` role.',
    },
    check: (configuration) =>
      unprotected(configuration, isColocated, colocateWith, (user, provider) => ({
        ko: `${user.baseId} 리소스에는 ${provider.ko} 리소스가 필요하지만, 둘을 같은 노드에 두는 필수 코로케이션이 없습니다.`,
        en: `${user.baseId} needs ${provider.en}, but no mandatory colocation keeps it on the same node.`,
      })),
  },
  'disabled-dependency': {
    reason: {
      ko: '비활성화된 리소스에 의존하는 리소스도 시작할 수 없습니다.',
      en: "Whatever depends on a disabled resource can't start either.",
    },
    source: ORDER_SOURCE,
    cure: {
      ko: '`pcs resource enable` 명령으로 켜거나, 더 이상 필요 없으면 제약 조건을 지웁니다.',
      en: 'Enable it with `pcs resource enable`, or remove the constraint if it is no longer needed.',
    },
    fix: ({ subject }) => setMeta(subject, 'target-role='),
    check(configuration) {
      const disabled = configuration.primitives.filter(isDisabled);
      const held = (disabled.length > 0 ? configuration.services : []).flatMap((user) => {
        const needed = [...predecessorsOf(configuration, user), ...companionsOf(configuration, user)];
        return disabled.filter(({ baseId }) => needed.includes(baseId)).map((cause) => ({ user, cause }));
      });
      return [...Map.groupBy(held, ({ cause }) => originOf(cause, 'target-role'))].map(([subject, group]) => {
        const users = idsOf(group.map(({ user }) => user));
        return {
          subject,
          resources: [...idsOf(group.map(({ cause }) => cause)), ...users],
          ko: `${subject}에 target-role=Stopped가 설정되어 있어, 이에 의존하는 ${listed(users)} 리소스도 시작할 수 없습니다.`,
          en: `${subject} has target-role=Stopped, which also stops ${listed(users)}.`,
        };
      });
    },
  },
  'clone-not-interleaved': {
    reason: {
      ko: '한 노드가 떠나거나 합류할 때마다 의존하는 클론이 모든 노드에서 다시 시작합니다.',
      en: 'Whenever one node leaves or joins, the dependent clone restarts on all nodes.',
    },
    source: ORDER_SOURCE,
    cure: run('pcs resource meta CLONE interleave=true'),
    fix: ({ subject }) => setMeta(subject, 'interleave=true'),
    check(configuration) {
      const pairs = configuration.cluster.constraints.orderings.flatMap((each) => {
        if (each.form !== 'pair' || each.kind !== 'Mandatory' || each.direction !== 'forward') return [];
        const [first, next] = [each.first.resource, each.next.resource];
        if (first.kind !== 'clone' || next.kind !== 'clone' || first.promotable || next.interleave) return [];
        // Only storage is known to need no instance but the one on its own node.
        const isStorage = primitivesOf(next).some((user) =>
          providersOf(configuration, user).some((providers) => providers.some(({ top }) => top === first)),
        );
        return isStorage && !isDisabled(next) ? { subject: next.baseId, first, next } : [];
      });
      return bySubject(pairs, ({ subject: id, first, next }) => ({
        resources: idsOf([next, ...primitivesOf(next)]),
        ko: `${id} 클론은 ${first.baseId} 뒤에 시작하지만 interleave=true 설정이 없습니다.`,
        en: `${id} is ordered after ${first.baseId}, but doesn't have interleave=true.`,
      }));
    },
  },
} satisfies Record<string, Rule<Configuration>>;
