/** Who holds an address of keepalived, now and after a failure. */
import { addressesOn } from '../../analysis/facts/network';
import { unitFacts } from '../../analysis/facts/units';
import type { ActionFile } from '../../lab/format/schema';
import type { Translated } from '../../text/translated';
import type { VrrpInstance } from '../../world/keepalived';
import type { Machine } from '../../world/machine';
import { unique } from '../patterns';
import { type Context, celText, type Effect, type Effects } from './effect';

interface Router extends VrrpInstance {
  readonly machine: Machine;
}

interface SharedAddress {
  readonly address: string;
  readonly routers: readonly Router[];
  /** A CEL list of the machines that have the address. */
  readonly holders: string;
}

/** Enough for an election, and for a tracked script to fail a few times. */
const ELECTION_S = 30;
const ELECTION: ActionFile = { wait: ELECTION_S };

const systemctl = ({ name }: Machine, words: string): ActionFile => ({
  run: { machine: name, command: `systemctl ${words}` },
});

function outcome(
  name: string,
  subject: string,
  text: Translated,
  check: { after: ActionFile[]; holds: string; otherwise: Translated },
): Effect {
  return { name, subject, rank: 'purpose', text: () => text, seen: { check } };
}

const heldByAnother = ({ holders }: SharedAddress, { name }: Machine) =>
  `size(${holders}) == 1 && ${holders} != [${celText(name)}]`;

function holding({ address, holders }: SharedAddress, master?: string): Effect {
  const who = {
    ko: master ? `${master} 머신만` : '머신 한 대만',
    en: master ? `Only ${master}` : 'Exactly one machine',
  };
  const text = { ko: `${who.ko} ${address} 주소를 가집니다.`, en: `${who.en} holds ${address}.` };

  return outcome(`holder ${address}`, address, text, {
    // A router that hears nobody also begins as a backup.
    after: [ELECTION],
    holds: master ? `${holders} == [${celText(master)}]` : `size(${holders}) == 1`,
    otherwise: {
      ko: `주소를 가진 머신이 없거나 ${master ? '다른 머신이 주소를 가지고 있습니다' : '여러 대입니다'}. ip -br address 명령으로 확인할 수 있습니다.`,
      en: `No machine holds the address, or ${master ? 'another one does' : 'several do'}. ip -br address shows which.`,
    },
  });
}

function takeover({ address, holders }: SharedAddress, { name }: Machine): Effect {
  const text = {
    ko: `${address} 주소를 가진 머신이 꺼지면 다른 머신이 주소를 넘겨받습니다.`,
    en: `When the machine that holds ${address} fails, another takes the address over.`,
  };

  return outcome(`takeover ${address}`, name, text, {
    after: [{ powerOff: name }, ELECTION],
    holds: `size(${holders}) == 1`,
    otherwise: {
      ko: `복사본에서 ${name} 머신을 껐더니, 주소를 가진 머신이 없거나 여러 대였습니다.`,
      en: `With ${name} switched off in a copy, no machine or several held the address.`,
    },
  });
}

function comeback(shared: SharedAddress, { machine, config }: Router): Effect {
  const { address, holders } = shared;
  const { name } = machine;
  const text = config.preempts
    ? {
        ko: `${name} 머신이 복귀하면 ${address} 주소를 되찾습니다.`,
        en: `When ${name} returns, it takes ${address} back.`,
      }
    : {
        ko: `${name} 머신은 복귀해도 ${address} 주소를 되찾지 않습니다.`,
        en: `When ${name} returns, it doesn't take ${address} back.`,
      };

  return outcome(`return ${address}`, name, text, {
    after: [
      systemctl(machine, 'stop keepalived'),
      ELECTION,
      systemctl(machine, 'start keepalived'),
      { wait: ELECTION_S + config.preemptDelayMs / 1000 },
    ],
    holds: config.preempts ? `${holders} == [${celText(name)}]` : heldByAnother(shared, machine),
    otherwise: {
      ko: `복사본에서 ${name}의 keepalived를 중지했다가 다시 시작했더니 주소가 있어야 할 머신에 없거나 여러 머신에 있었습니다.`,
      en: `After keepalived on ${name} was stopped and started in a copy, the address wasn't on the right machine alone.`,
    },
  });
}

/** A script can watch a server in many ways, so each running service that the solution names is stopped. */
function* tracking(shared: SharedAddress, { machine, config }: Router, typed: string): Effects {
  if (config.tracks.length === 0) return;

  const { address } = shared;
  const named = unique(typed.match(/\w[\w-]*/g) ?? []).filter((word) => word !== 'keepalived');
  for (const unit of named.filter((word) => unitFacts(machine, word).active)) {
    const text = {
      ko: `${unit} 서비스가 멈춘 머신은 ${address} 주소를 다른 머신에 넘깁니다.`,
      en: `${address} leaves a machine whose ${unit} has stopped.`,
    };

    yield outcome(`tracks ${unit} ${address}`, machine.name, text, {
      after: [systemctl(machine, `stop ${unit}`), ELECTION],
      holds: heldByAnother(shared, machine),
      otherwise: {
        ko: `복사본에서 ${machine.name}의 ${unit} 서비스를 중지했지만, ${ELECTION_S}초 안에 주소가 넘어가지 않았습니다.`,
        en: `With ${unit} stopped on ${machine.name} in a copy, the address didn't move within ${ELECTION_S} seconds.`,
      },
    });
  }
}

function* outcomesOf(shared: SharedAddress, typed: string): Effects {
  const { address, routers } = shared;
  const [first, second] = routers.toSorted((one, other) => other.priority - one.priority);
  const favourite = first?.priority === second?.priority ? undefined : first;

  // Without preemption, the address stays wherever a student's own test has left it.
  if (favourite?.config.preempts && addressesOn(favourite.machine).includes(address))
    yield holding(shared, favourite.machine.name);
  yield holding(shared);
  if (!second) return;

  for (const router of routers) {
    yield takeover(shared, router.machine);
    // A backup lacks the address anyway, so stopping its server shows nothing.
    if (addressesOn(router.machine).includes(address)) yield* tracking(shared, router, typed);
  }
  if (favourite) yield comeback(shared, favourite);
}

export function* vrrpEffects({ world, typed }: Context): Effects {
  const all = Object.values(world.machines).flatMap((machine) =>
    (machine.keepalived?.instances ?? []).flatMap((instance) =>
      instance.config.addresses.map(({ address }) => ({ ...instance, machine, address })),
    ),
  );

  for (const [address, routers] of Map.groupBy(all, (each) => each.address)) {
    const names = routers.map(({ machine }) => celText(machine.name)).join(', ');
    const hasAddress = `machines[m].addresses.exists(card, ${celText(address)} in machines[m].addresses[card])`;
    const holders = `[${names}].filter(m, machines[m].running && ${hasAddress})`;
    yield* outcomesOf({ address, routers, holders }, typed);
  }
}
