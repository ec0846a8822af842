/** Finds the fence devices that are given several plugs, although their agent switches only the first. */
import { usesFirstPlugOnly } from '../../../agents/stonith/plugs';
import { hostMapIn } from '../../../pacemaker/fencer/hosts';
import type { Node, Primitive } from '../../../pacemaker/scheduler/model/resource';
import { bySubject, listed, type Observation } from '../rule';
import { type Configuration, parameterOf, valuesOf } from './configuration';
import type { Method } from './fence-coverage';

function plugsOf(configuration: Configuration, device: Primitive, target: Node): string[] {
  const [fixed] = valuesOf(configuration, [device], 'plug', 'port');
  const mapped = hostMapIn(parameterOf(configuration, device, 'pcmk_host_map')).get(target.name);
  return (fixed ?? mapped)?.split(parameterOf(configuration, device, 'plug_separator') || ',') ?? [];
}

/** Another device of the level may switch what this one ignores. */
function leavesPlugOn(configuration: Configuration, device: Primitive, { devices, target }: Method): boolean {
  const addressOf = (each: Primitive) => valuesOf(configuration, [each], 'ip', 'ipaddr')[0];
  const switched = devices
    .filter((each) => addressOf(each) === addressOf(device))
    .flatMap((each) => {
      const plugs = plugsOf(configuration, each, target);
      return usesFirstPlugOnly(each.agent.type) ? plugs.slice(0, 1) : plugs;
    });

  return plugsOf(configuration, device, target).some((plug) => plug !== '' && !switched.includes(plug));
}

export function ignoredPlugs(configuration: Configuration, methods: readonly Method[]): Observation[] {
  const sightings = methods.flatMap((method) =>
    method.devices
      .filter((device) => leavesPlugOn(configuration, device, method))
      .map((device) => ({ subject: device.baseId, primitive: device, machine: method.target })),
  );

  return bySubject(sightings, ({ subject: id, primitive: { agent }, machines }) => ({
    ko: `${id} 장치에 ${listed(machines)} 노드의 플러그가 여러 개 지정되어 있지만, ${agent.type} 에이전트는 첫 번째만 끄고 성공을 보고합니다. 플러그마다 장치를 만들어 한 펜싱 레벨에 넣어야 합니다.`,
    en: `${id} has several plugs for ${listed(machines)}, but ${agent.type} switches only the first and reports success. Give each plug its own device, and put them in one fencing level.`,
  }));
}
