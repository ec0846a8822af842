/** iSCSI targets and sessions, and DRBD. */
import { type MachineFacts, worldFacts } from '../../analysis/facts/world-facts';
import { entryOf } from '../../kernel/records';
import { factsOf } from '../../lab/effects';
import { quoteIfNeeded } from '../../shell/bash/quote';
import { type Context, celMember, type Effects, heldBy, shownBy } from './effect';
import { nameOf, primitivesOf } from './selectors';

export function* storageEffects(context: Context): Effects {
  const { world } = context;
  for (const machine of Object.values(world.machines)) {
    const facts = entryOf(worldFacts(world).machines, machine.name);
    if (!facts?.running) continue;
    yield* initiator(machine.name, facts, context);

    // The disk may still be being copied when the solution ends.
    const mirrors = factsOf(world, machine.name, 'drbd').flatMap(
      ({ key }) => /^drbd (\S+) connection$/.exec(key)?.[1] ?? [],
    );
    for (const resource of mirrors)
      yield shownBy(
        'purpose',
        `mirror ${resource}`,
        machine.name,
        `drbdadm cstate ${quoteIfNeeded(resource)} | grep -E '^(Connected|Sync)' && drbdadm dstate ${quoteIfNeeded(resource)} | grep UpToDate`,
        (all) => ({
          ko: `${all}의 ${resource} 미러가 연결되어 있고, 최신 사본이 있습니다.`,
          en: `The mirror ${resource} is connected on ${all}, and has an up-to-date copy.`,
        }),
      );
  }
}

function* initiator(on: string, { initiator: { targets, disks } }: MachineFacts, context: Context): Effects {
  const { world, start, typed } = context;
  const mount = primitivesOf(world).findLast(({ directory }) => directory);
  for (const name of targets) {
    yield shownBy(
      'purpose',
      `session ${name.replace(/.*:/, '')}`,
      on,
      `iscsiadm -m session | grep -F ${quoteIfNeeded(name)}`,
      (all) => ({
        ko: `${all}에서 ${name} 타깃에 로그인되어 있습니다.`,
        en: `On ${all}, there is a session with the target ${name}.`,
      }),
      (all) => ({
        ko: `${all}에서 ${name} 타깃의 세션이 없습니다.`,
        en: `On ${all}, there is no session with the target ${name}.`,
      }),
    );
    const isNew = !entryOf(worldFacts(start).machines, on)?.initiator.targets.includes(name);
    const node = `iscsiadm -m node -T ${quoteIfNeeded(name)}`;
    const misspell = `${node} -o update -n node.session.auth.password -v WrongPassword1`;
    // A node that uses the disk can't log out.
    const idle = mount ? `spare(${nameOf(mount, context).selector})` : on;
    if (isNew && typed.includes('CHAP'))
      yield shownBy('purpose', 'chap', idle, `${node} -u && ${misspell} && ! ${node} -l`, () => ({
        ko: `${name} 타깃이 틀린 암호를 거부합니다.`,
        en: `${name} refuses a wrong password.`,
      }));
  }
  if (disks.length > 0)
    yield heldBy(
      'purpose',
      'disks',
      on,
      `size(machines${celMember(on)}.initiator.disks) >= ${disks.length}`,
      (all) => ({
        ko: `${all}에서 iSCSI 디스크 ${disks.length}개가 보입니다.`,
        en: `On ${all}, ${disks.length === 1 ? 'an iSCSI disk is' : `${disks.length} iSCSI disks are`} attached.`,
      }),
    );
}
