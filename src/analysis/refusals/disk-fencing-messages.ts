import { quoteIfNeeded as quote } from '../../shell/bash/quote';
import type { Wordings } from './wording';

export const DISK_FENCING = {
  'device.not-multipath': ({ machine, subject: device }) => ({
    ko: `${machine}의 ${device} 장치는 멀티패스 장치가 아닙니다.`,
    en: `${device} on ${machine} is not a multipath device.`,
    look: 'multipath -ll',
  }),
  'reservation.unsupported': ({ machine, subject: device }) => ({
    ko: `${machine}의 ${device} 장치는 SCSI 영구 예약을 지원하지 않습니다.`,
    en: `${device} on ${machine} doesn't support SCSI persistent reservations.`,
    look: `sg_persist -n -c ${quote(device)}`,
  }),
  'reservation.unregistered': ({ machine, subject: device, detail: tool }) => ({
    ko: `${device} 장치에 ${machine}의 키가 없어서 다른 노드의 키를 지울 수 없습니다. 키는 언펜싱할 때 등록됩니다.`,
    en: `${machine} has no key on ${device}, so it can't remove another node's. Unfencing registers the key.`,
    look: `${tool} -i -k ${quote(device)}`,
  }),
  'reservation.own-key': ({ machine, subject: device, detail: key }) => ({
    ko: `지우려는 키(0x${key})는 ${machine} 자신의 키입니다.`,
    en: `The key to remove, 0x${key}, is that of ${machine} itself.`,
    look: `sg_persist -n -s ${quote(device)}`,
  }),
  'reservation.other-key': ({ machine, subject: device, detail: key }) => ({
    ko: `${machine}에서 ${device} 장치의 reservation_key 설정이 등록하려는 키(0x${key})와 다릅니다.`,
    en: `On ${machine}, the reservation_key of ${device} is not set to 0x${key}, the key to register.`,
    look: 'grep reservation_key /etc/multipath.conf',
  }),
  'sbd-header.missing': ({ machine, subject: device }) => ({
    ko: `${machine}의 ${device} 장치는 SBD용으로 초기화되지 않았습니다.`,
    en: `${device} on ${machine} has not been initialized for SBD.`,
    look: `sbd -d ${quote(device)} dump`,
  }),
  'slot.missing': ({ subject: node, detail: device }) => ({
    ko: `${device} 장치에 ${node} 노드의 슬롯이 없습니다. 슬롯은 그 노드의 sbd가 이 디스크로 시작할 때 만들어집니다.`,
    en: `${device} has no slot for ${node}. A node takes its slot when its sbd starts with that disk.`,
    look: `sbd -d ${quote(device)} list`,
  }),
} satisfies Partial<Wordings>;
