import { quoteIfNeeded as quote } from '../../shell/bash/quote';
import type { Wordings } from './wording';

export const POWER = {
  'guest.unknown': ({ machine, subject: guest }) => ({
    ko: `${machine}에 이름이 ${guest}인 가상 머신이 없습니다.`,
    en: `${machine} has no guest named ${guest}.`,
    look: 'virsh list --all',
  }),
  'image.missing': ({ subject: path, detail: guest }) => ({
    ko: `디스크 이미지(${path})가 없습니다.`,
    en: `The disk image ${path} doesn't exist.`,
    look: `virsh domblklist ${quote(guest)}; ls -l ${quote(path)}`,
  }),
  'image.format': ({ subject: path, detail: guest }) => ({
    ko: `${guest}의 정의에는 이미지(${path}) 형식이 qcow2로 되어 있지만, 실제 형식은 raw입니다.`,
    en: `The definition of ${guest} declares ${path} as qcow2, but it is a raw image.`,
    look: `qemu-img info ${quote(path)}`,
  }),
  'image.backing': ({ subject: path, detail: guest }) => ({
    ko: `${guest} 디스크의 기반 이미지(${path})가 없습니다.`,
    en: `The backing file ${path} of a disk of ${guest} doesn't exist.`,
    look: `ls -l ${quote(path)}`,
  }),
  'image.locked': ({ subject: path }) => ({
    ko: `실행 중인 다른 가상 머신이 ${path} 이미지를 쓰고 있습니다.`,
    en: `Another running guest is using the image ${path}.`,
    look: `qemu-img info ${quote(path)}`,
  }),
  'capacity.memory': ({ machine, subject: size, detail: guest }) => ({
    ko: `${machine}에 ${guest} 머신이 쓸 메모리(${size})가 남아 있지 않습니다.`,
    en: `${machine} doesn't have ${size} of memory left for ${guest}.`,
    look: 'virsh nodeinfo',
  }),
  'capacity.cpus': ({ machine, subject: count, detail: guest }) => ({
    ko: `${machine}에 ${guest} 머신이 쓸 프로세서(${count})가 남아 있지 않습니다.`,
    en: `${machine} doesn't have ${count} left for ${guest}.`,
    look: 'virsh nodeinfo',
  }),
  'power.mains': ({ machine }) => ({
    ko: `${machine} 머신에 전원이 공급되지 않습니다.`,
    en: `${machine} has no mains power.`,
    look: `virsh domstate ${quote(machine)}`,
    lookOn: 'hypervisor',
  }),
  'power.stuck': ({ machine }) => ({
    ko: `하이퍼바이저가 ${machine} 머신의 전원을 끄지 못합니다.`,
    en: `The hypervisor fails to power off ${machine}.`,
    look: `virsh domstate ${quote(machine)}`,
    lookOn: 'hypervisor',
  }),
  'fence-device.none': () => ({
    ko: '다른 노드에 사용할 수 있는 펜스 장치가 없습니다. 비활성화되었거나 배치가 금지된 장치는 쓰이지 않습니다.',
    en: "No other node has a fence device to use. A device that is disabled or banned doesn't count.",
    look: 'pcs stonith status',
  }),
  'fence-device.not-covering': ({ subject: node, detail: devices }) => ({
    ko: `펜스 장치(${devices}) 가운데 ${node} 노드를 펜싱할 수 있다고 답한 것이 없습니다.`,
    en: `None of the fence devices (${devices}) reports that it can fence ${node}.`,
    look: `stonith_admin --list ${quote(node)}`,
  }),
} satisfies Partial<Wordings>;
