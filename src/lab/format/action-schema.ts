import * as z from 'zod/mini';
import { faultSchema } from '../../faults/fault';
import { anyMachine, command, field, machineReference, seconds } from './schema-fields';

/** The schema of what a lab does to its machines: at its start, in a trial or in a hint. */

const cable = z.string().check(z.regex(/^(\S+|(runs|spare)\(.+\)) \S+$/));

/** Any fault, and short forms of the frequent ones. */
export const action = z.union([
  z.strictObject({
    fault: field(faultSchema, {
      en: 'Any fault (docs/reference/faults.md).',
      ko: '장애 주입 패널의 모든 장애를 쓸 수 있습니다(docs/reference/faults.md).',
    }),
  }),
  z.strictObject({
    powerOff: field(machineReference, {
      en: "Cuts a machine's power: node1.",
      ko: '머신의 전원을 끊습니다. 예: node1',
    }),
  }),
  z.strictObject({
    powerOn: field(machineReference, { en: 'Switches a machine on: node1.', ko: '머신을 켭니다. 예: node1' }),
  }),
  z.strictObject({
    reset: field(machineReference, {
      en: "Presses a machine's reset button: node1.",
      ko: '머신의 리셋 버튼을 누릅니다. 예: node1',
    }),
  }),
  z.strictObject({
    reboot: field(machineReference, {
      en: 'Reboots a machine in good order: node1.',
      ko: '머신을 정상 재부팅합니다. 예: node1',
    }),
  }),
  z.strictObject({
    unplug: field(cable, {
      en: 'Pulls a cable, named by machine and interface: node3 eth1.',
      ko: '머신과 인터페이스로 지정한 케이블을 뽑습니다. 예: node3 eth1',
    }),
  }),
  z.strictObject({
    plug: field(cable, {
      en: 'Plugs in a cable, named by machine and interface: node3 eth1.',
      ko: '머신과 인터페이스로 지정한 케이블을 꽂습니다. 예: node3 eth1',
    }),
  }),
  z.strictObject({ wait: field(seconds, { en: 'Lets simulated seconds pass.', ko: '시뮬레이션 초만큼 기다립니다.' }) }),
  z.strictObject({
    run: field(z.strictObject({ machine: anyMachine, command }), { en: 'Types a command.', ko: '명령을 입력합니다.' }),
  }),
]);
