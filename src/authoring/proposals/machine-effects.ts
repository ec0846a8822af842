/** What one machine does for others. */
import { type MachineFacts, worldFacts } from '../../analysis/facts/world-facts';
import { entryOf } from '../../kernel/records';
import { localPorts } from '../../machine/selinux/ports';
import { isIpv4 } from '../../network/addresses';
import { type Context, celMember, celText, clientOf, type Effects, heldBy, shownBy } from './effect';
import { pageEffect, webPorts } from './page-effect';

export function* machineEffects(context: Context): Effects {
  const { world } = context;
  for (const machine of Object.values(world.machines)) {
    const { name } = machine;
    const facts = entryOf(worldFacts(world).machines, name);
    if (!facts?.running) continue;
    yield heldBy(
      'behaviour',
      'running',
      name,
      `${celText(name)} in machines && machines${celMember(name)}.running`,
      (all) => ({ ko: `다음 머신이 켜져 있습니다: ${all}`, en: `These machines are running: ${all}.` }),
      (all) => ({ ko: `다음 머신이 꺼져 있습니다: ${all}`, en: `These machines are off: ${all}.` }),
    );
    yield* network(name, facts, context);

    for (const { type, protocol, range } of localPorts(machine))
      yield shownBy(
        'purpose',
        `label ${range}`,
        name,
        `semanage port -l | grep '^${type} *${protocol}' | grep -w ${range}`,
        (all) => ({
          ko: `${all}에서 ${range}/${protocol} 포트의 SELinux 레이블이 ${type}입니다.`,
          en: `On ${all}, SELinux labels port ${range}/${protocol} as ${type}.`,
        }),
      );
  }
}

/** A cluster moves its addresses and servers. */
const ownAddresses = ({ addresses, cluster }: MachineFacts) => (cluster.running ? [] : Object.values(addresses).flat());

/** The address at which clients reach a machine. In the course's worlds, the first card only has a lease. */
export function servedAddress(facts: MachineFacts, typed: string): string | undefined {
  const own = ownAddresses(facts);
  return (
    own.find((each) => typed.includes(`//${each}`)) ?? own.findLast((each) => isIpv4(each) && !each.startsWith('127.'))
  );
}

function* network(on: string, facts: MachineFacts, context: Context): Effects {
  const { world, typed } = context;
  const { listening } = facts;
  for (const address of ownAddresses(facts).filter((each) => typed.includes(each)))
    yield shownBy('purpose', `address ${address}`, clientOf(context), `ping -c1 -W2 ${address}`, () => ({
      ko: `${address} 주소가 응답합니다.`,
      en: `${address} answers.`,
    }));
  const served = servedAddress(facts, typed);
  if (served && webPorts(typed).some((port) => listening.some((socket) => socket.endsWith(`:${port}`))))
    yield* pageEffect(served, context);
  if (/ssh-copy-id|authorized_keys/.test(typed))
    for (const other of Object.keys(world.machines).filter((name) => typed.includes(name)))
      yield {
        ...shownBy('behaviour', `ssh from ${on}`, on, `ssh -o BatchMode=yes ${other} true`, (all) => ({
          ko: `${on}에서 다음 머신에 암호 없이 로그인합니다: ${all}`,
          en: `${on} logs in to ${all} without a password.`,
        })),
        subject: other,
      };
}
