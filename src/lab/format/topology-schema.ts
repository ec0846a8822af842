import * as z from 'zod/mini';
import { field, list, machine, optional } from './schema-fields';

const networkName = z.string().check(z.regex(/^[a-z][a-z0-9-]{0,30}$/));

/** A lab's own machines, networks and disks. */
export const topology = z.strictObject({
  clock: optional(z.iso.datetime({ offset: true, precision: -1 }), {
    en: 'The time at which the machines are first switched on: 2023-06-01T03:00+09:00.',
    ko: '머신을 처음 켜는 시각입니다. 예: 2023-06-01T03:00+09:00',
  }),
  networks: optional(
    list(
      z.strictObject({
        name: field(networkName, { en: "The network's name in lower case.", ko: '소문자로 쓴 네트워크 이름입니다.' }),
        subnet: field(z.string().check(z.regex(/^((25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)\.){3}0\/24$/)), {
          en: 'A /24 subnet, such as 10.20.0.0/24. The host is .1.',
          ko: '10.20.0.0/24 같은 /24 서브넷입니다. 호스트의 주소는 .1입니다.',
        }),
      }),
      1,
    ).check(z.maxLength(4)),
    {
      en: 'The networks besides default, which is on eth0. Default: internal, 192.168.90.0/24.',
      ko: 'eth0의 default 외에 둘 네트워크입니다. 기본값은 internal(192.168.90.0/24)입니다.',
    },
  ),
  machines: field(
    list(
      z.strictObject({
        name: machine,
        networks: optional(list(networkName, 1), {
          en: 'The networks of eth1, eth2 and so on. Default: all.',
          ko: 'eth1, eth2 순서로 연결할 네트워크입니다. 기본값은 전부입니다.',
        }),
        number: optional(z.int().check(z.minimum(2), z.maximum(254)), {
          en: 'The last part of its addresses from eth1 on, in the world ready. Default: 11 for the first machine, 12 for the second, and so on.',
          ko: 'ready 월드에서 eth1부터 쓰는 주소의 마지막 숫자입니다. 기본값은 첫 머신부터 11, 12 순입니다.',
        }),
      }),
      1,
    ).check(z.maxLength(16)),
    { en: 'The guests of the hypervisor host.', ko: '하이퍼바이저 host의 가상 머신입니다.' },
  ),
  disks: optional(
    list(
      z.strictObject({
        size: field(z.string().check(z.regex(/^[1-9]\d{0,3}[MG]$/)), {
          en: 'Its size: 500M, 2G.',
          ko: '크기입니다. 예: 500M, 2G',
        }),
        machines: field(list(machine, 1), {
          en: 'The machines that have it; several share it.',
          ko: '디스크를 연결할 머신입니다. 여러 대를 쓰면 공유 디스크가 됩니다.',
        }),
      }),
    ).check(z.maxLength(16)),
    {
      en: "Empty disks. A machine's first is sdb, its second sdc.",
      ko: '빈 디스크입니다. 머신마다 sdb, sdc 순서로 이름이 붙습니다.',
    },
  ),
});
