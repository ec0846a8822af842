/** Reads from a lab's goals and promises what its service is, so that the topology can tell when that is missing. */
import { weakMemoizeBy } from '../../kernel/memoize';
import type { Check, Lab } from '../../lab/format/model';
import { type DeclaredService, NO_DECLARED_SERVICE } from '../../views/service-check-view';

type Endpoint = DeclaredService['endpoints'][number];

const ADDRESS = /^\d+(\.\d+){3}$/;
const LOCATION = /^(?:(https?):\/\/)?(\d+(?:\.\d+){3})(?::(\d+))?(?:\/|$)/;
const CURL = /^curl( -[fsSLkm\d]+| \d+| --(?:max-time|fail|silent))* ['"]?(?<url>[^\s;&|'"]+)/;
const PING = /^ping [^;&|]*?(\d+(?:\.\d+){3})\b/;

/** A host name is left out: it stands for one machine, not for a service that moves. */
function endpointsOf({ behaviour, probe }: Check): Endpoint[] {
  const request = probe && !probe.status ? CURL.exec(probe.run.trim())?.groups?.url : undefined;
  const [, scheme, address, port] = LOCATION.exec(behaviour?.servedAt?.address ?? request ?? '') ?? [];
  if (!address || address.startsWith('127.')) return [];

  const client = behaviour?.servedAt?.from ?? probe?.machine;
  const isPinged = behaviour?.servedAt && !scheme && !port;
  return [{ address, port: isPinged ? null : Number(port ?? (scheme === 'https' ? 443 : 80)), client }];
}

/** Only what the student may know counts: no hidden goal, no verdict before an exam's end, and no trial that is withheld. */
export const declaredServiceOf = weakMemoizeBy((lab: Lab, showsTrials: boolean): DeclaredService => {
  if (lab.gradeAfterRestart) return NO_DECLARED_SERVICE;

  const goals = lab.goals.filter(({ level, latched, hidden }) => level === 'required' && !latched && !hidden);
  const promises = showsTrials ? lab.exam.flatMap(({ promise }) => promise ?? []) : [];
  const checks = [...goals.flatMap((goal) => goal.checks), ...promises.flatMap(({ commands }) => commands)];
  const named = [
    ...promises.flatMap(({ served }) => served ?? []),
    ...checks
      .flatMap(({ behaviour }) => [behaviour?.works, behaviour?.reachable])
      .filter((each) => typeof each === 'string'),
  ];

  const requested = checks.flatMap(endpointsOf);
  const promised = named
    .filter((name) => ADDRESS.test(name) && !requested.some(({ address }) => address === name))
    .map((address): Endpoint => ({ address, port: null }));
  const endpoints = new Map([...requested, ...promised].map((each) => [`${each.address} ${each.port}`, each]));

  const commands = [
    ...checks.flatMap(({ probe }) => probe?.run ?? []),
    ...lab.symptoms.flatMap(({ at, run }) => (at === 'end' ? run : [])),
  ];
  const pinged = endpoints.size > 0 ? [] : commands.flatMap((command) => PING.exec(command)?.[1] ?? []);

  return {
    endpoints: [...endpoints.values()],
    resources: [...new Set(named.filter((name) => !ADDRESS.test(name)))],
    reachable: [...new Set(named)].filter((name) => checks.some(({ behaviour }) => behaviour?.reachable === name)),
    pinged,
  };
}, String);
