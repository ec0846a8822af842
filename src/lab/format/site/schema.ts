import * as z from 'zod/mini';
import { field, list, machine, optional } from '../schema-fields';
import { bmc, pdu, vcenter, virtualbox } from './fence-device-schema';
import {
  ADDRESS,
  address,
  addressWithPrefix,
  credential,
  HOST_NAME,
  hostName,
  matching,
  networkName,
  PREFIX,
} from './schema-values';

export const SITE_LIMITS = { machines: 16, networks: 8, cards: 8, disks: 16, pdus: 4 } as const;

/** How far a machine is prepared. Each stage includes those before it. */
export const PREPARATIONS = ['bare', 'network', 'ready', 'cluster'] as const;
export type Preparation = (typeof PREPARATIONS)[number];

const SYSTEM_NAMES = ['centos', 'debian'] as const;
export type SystemName = (typeof SYSTEM_NAMES)[number];

const network = z.strictObject({
  name: field(networkName, { en: "The network's name in lower case.", ko: '소문자로 쓴 네트워크 이름입니다.' }),
  subnet: field(matching(ADDRESS + PREFIX), {
    en: 'An IPv4 subnet from /8 to /30, such as 10.20.0.0/24.',
    ko: '10.20.0.0/24 같은 IPv4 서브넷입니다. /8부터 /30까지 씁니다.',
  }),
  router: optional(address, {
    en: "The address of its router, such as 10.20.0.254. The network of a machine's first card gets one, unless the machine is on a network that has one, or uses dhcp.",
    ko: '10.20.0.254 같은 라우터 주소입니다. 머신의 첫 번째 카드가 연결된 네트워크에는 생략해도 라우터가 생깁니다. 그 머신이 라우터가 있는 다른 네트워크에 연결되어 있거나 dhcp를 쓰면 생기지 않습니다.',
  }),
});

const card = z.strictObject({
  name: optional(matching('[a-z][a-zA-Z0-9_-]{0,14}'), {
    en: 'Its name, such as ens192. Default: eth0, eth1 and so on.',
    ko: 'ens192 같은 인터페이스 이름입니다. 기본값은 eth0, eth1 순입니다.',
  }),
  address: optional(matching(`dhcp|${ADDRESS}(${PREFIX})?`), {
    en: "An IPv4 address such as 10.20.0.11 or 10.20.0.11/16, or dhcp for libvirt's default network. Default: a free one.",
    ko: '10.20.0.11, 10.20.0.11/16 같은 IPv4 주소입니다. dhcp라고 쓰면 libvirt의 default 네트워크에 연결합니다. 기본값은 비어 있는 주소입니다.',
  }),
  network: optional(networkName, {
    en: 'Its network, if it has no address. Default: the first network for the first card, and so on.',
    ko: '주소가 없을 때 연결할 네트워크입니다. 기본값은 카드와 같은 순서의 네트워크입니다.',
  }),
  names: optional(list(hostName), {
    en: 'Further names of its address in /etc/hosts, such as db1-hb.',
    ko: '/etc/hosts에서 이 주소에 붙일 다른 이름입니다. 예: db1-hb',
  }),
  configured: optional(z.boolean(), {
    en: 'With false, it is plugged in, but its address is not set.',
    ko: 'false이면 케이블만 연결하고 주소는 설정하지 않습니다.',
  }),
});

const guest = z.strictObject({
  name: machine,
  hostname: optional(hostName, {
    en: 'Its host name, unless it is bare. Default: its name and the domain.',
    ko: '호스트 이름이며 bare 머신에는 설정하지 않습니다. 기본값은 머신 이름에 도메인을 붙인 것입니다.',
  }),
  libvirtName: optional(hostName, {
    en: 'What the hypervisor calls it, such as rhel9-db1. Default: its name.',
    ko: 'rhel9-db1처럼 하이퍼바이저가 쓰는 이름입니다. 기본값은 머신 이름입니다.',
  }),
  uuid: optional(matching('[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}'), {
    en: 'Its UUID on the hypervisor, in lower case.',
    ko: '하이퍼바이저가 쓰는 UUID입니다. 소문자로 씁니다.',
  }),
  prepared: optional(z.enum(PREPARATIONS), {
    en: 'How far it is prepared, if not as far as the others.',
    ko: '다른 머신과 준비 단계가 다를 때 씁니다.',
  }),
  address: optional(addressWithPrefix, {
    en: 'The IPv4 address of its only card: 10.20.0.11, or 10.20.0.11/16 with a prefix from /8 to /30.',
    ko: '카드가 하나일 때의 IPv4 주소입니다. 10.20.0.11 또는 10.20.0.11/16처럼 쓰며, 접두사는 /8부터 /30까지입니다.',
  }),
  cards: optional(list(card, 1).check(z.maxLength(SITE_LIMITS.cards)), {
    en: 'Its network cards, instead of address.',
    ko: 'address 대신 쓰는 네트워크 카드 목록입니다.',
  }),
  networks: optional(list(networkName, 1), {
    en: "The networks on which it has a card, instead of address or cards. Default: all that networks lists, or else the first. In a topology without any card, address or router, eth0 comes before them, with dhcp on libvirt's default network.",
    ko: 'address나 cards 대신, 카드를 하나씩 연결할 네트워크를 씁니다. 기본값은 networks에 쓴 모든 네트워크이고, networks가 없으면 첫 네트워크입니다. 카드, 주소, 라우터를 하나도 쓰지 않았다면 libvirt의 default 네트워크에서 dhcp를 쓰는 eth0이 그 앞에 옵니다.',
  }),
  number: optional(z.int().check(z.minimum(2), z.maximum(254)), {
    en: 'Its number in each subnet where it has no address. Default: 11 for the first machine, 12 for the second, and so on.',
    ko: '주소를 정하지 않은 서브넷에서 쓸 번호입니다. 기본값은 첫 머신부터 11, 12 순입니다.',
  }),
  bmc: optional(bmc, { en: 'Its management controller, for IPMI.', ko: 'IPMI로 접속하는 관리 컨트롤러입니다.' }),
});

const disk = z.strictObject({
  name: optional(matching('[sv]d[a-z]|nvme\\dn[1-9]'), {
    en: 'Its name, such as sdc, vdb or nvme0n2. Default: the next free one of sdb, sdc and so on.',
    ko: 'sdc, vdb, nvme0n2 같은 이름입니다. 기본값은 sdb, sdc 순으로 비어 있는 이름입니다.',
  }),
  size: optional(matching('[1-9]\\d{0,3}[MG]'), {
    en: 'Its size: 500M, 2G. Default: 10G.',
    ko: '500M, 2G 같은 크기입니다. 기본값은 10G입니다.',
  }),
  machines: optional(list(machine, 1), {
    en: 'The machines that have it; several share it. Default: all.',
    ko: '디스크를 연결할 머신입니다. 여러 대를 쓰면 공유 디스크가 됩니다. 기본값은 전부입니다.',
  }),
});

const hypervisor = z.strictObject({
  name: z.optional(machine),
  address: optional(addressWithPrefix, {
    en: "Its IPv4 address. Default: the router's, or the first of each network, or the last if that is taken.",
    ko: 'IPv4 주소입니다. 기본값은 라우터의 주소 또는 각 네트워크의 첫 주소(사용 중이면 마지막 주소)입니다.',
  }),
  password: optional(credential, {
    en: "Root's password, in ASCII. Default: the machines'.",
    ko: 'ASCII 문자로 쓴 root 암호입니다. 기본값은 머신의 암호입니다.',
  }),
});

/** The description of a site: a lab's `topology`, or a file of its own. */
export const topology = z.strictObject({
  clock: optional(z.iso.datetime({ offset: true, precision: -1 }), {
    en: 'The time at which the machines are first switched on: 2023-06-01T03:00+09:00.',
    ko: '머신을 처음 켜는 시각입니다. 예: 2023-06-01T03:00+09:00',
  }),
  distribution: optional(z.enum(SYSTEM_NAMES), {
    en: 'What the machines run: centos (Stream 9, the default) or debian (12).',
    ko: '머신의 배포판입니다. centos(Stream 9, 기본값) 또는 debian(12)입니다.',
  }),
  domain: optional(matching(`|${HOST_NAME}`), {
    en: "The domain of the host names, or '' for none. Default: example.com.",
    ko: "호스트 이름의 도메인입니다. 없으면 ''로 씁니다. 기본값은 example.com입니다.",
  }),
  prepared: optional(z.enum(PREPARATIONS), {
    en: "bare (just installed), network (addresses and names), ready (also pcs, firewall and pcsd) or cluster (running, with fencing). Default: the lab's world, or ready.",
    ko: 'bare(설치 직후), network(주소와 이름), ready(pcs, 방화벽, pcsd까지), cluster(펜싱을 갖춘 클러스터) 중 하나입니다. 기본값은 실습의 world 또는 ready입니다.',
  }),
  password: optional(credential, {
    en: 'The password of root and hacluster, in ASCII. Default: centos.',
    ko: 'ASCII 문자로 쓴 root와 hacluster의 암호입니다. 기본값은 centos입니다.',
  }),
  installer: optional(z.boolean(), {
    en: 'With true, the machines have what an installer leaves: a volume group and, on CentOS, a running firewalld.',
    ko: 'true이면 설치 프로그램으로 설치한 것처럼 볼륨 그룹이 있고, CentOS에서는 firewalld가 실행됩니다.',
  }),
  volumeGroup: optional(matching('[A-Za-z][\\w.-]{0,40}'), {
    en: "A volume group on each machine, in which NAME stands for the machine's name: almalinux_NAME. Default with installer: cs_NAME, or NAME-vg on Debian.",
    ko: '머신마다 만들 볼륨 그룹입니다. almalinux_NAME처럼 쓰면 NAME 자리에 머신 이름이 들어갑니다. installer가 있을 때의 기본값은 cs_NAME(Debian은 NAME-vg)입니다.',
  }),
  systemDisk: optional(z.enum(['sda', 'vda', 'nvme0n1']), {
    en: 'The disk that the machines boot from. Default: sda, or what suits the names of the other disks.',
    ko: '머신이 부팅하는 디스크입니다. 기본값은 sda이며, 다른 디스크의 이름에 따라 바뀝니다.',
  }),
  hostsFile: optional(z.boolean(), {
    en: "With false, the guests' /etc/hosts stays as it was installed.",
    ko: 'false이면 가상 머신의 /etc/hosts를 설치 직후 상태로 둡니다.',
  }),
  hosts: optional(z.record(hostName, address), {
    en: 'Further names for /etc/hosts: {www.corp.test: 10.20.0.50}.',
    ko: '/etc/hosts에 추가할 이름입니다. 예: {www.corp.test: 10.20.0.50}',
  }),
  hypervisor: optional(hypervisor, {
    en: 'The machine that runs the others. Its default name is host.',
    ko: '다른 머신을 실행하는 하이퍼바이저입니다. 기본 이름은 host입니다.',
  }),
  pdus: optional(list(pdu).check(z.maxLength(SITE_LIMITS.pdus)), {
    en: 'Switched PDUs, for fence_apc_snmp and fence_apc.',
    ko: 'fence_apc_snmp와 fence_apc로 제어하는 PDU입니다.',
  }),
  vcenter: optional(vcenter, {
    en: 'A vCenter, for fence_vmware_rest and fence_vmware_soap.',
    ko: 'fence_vmware_rest와 fence_vmware_soap로 접속하는 vCenter입니다.',
  }),
  virtualbox: optional(virtualbox, {
    en: 'VirtualBox on the hypervisor, for fence_vbox.',
    ko: 'fence_vbox로 접속하는 하이퍼바이저의 VirtualBox입니다.',
  }),
  networks: optional(list(network, 1).check(z.maxLength(SITE_LIMITS.networks)), {
    en: 'The networks. Default: those of the addresses, or else internal, 192.168.90.0/24.',
    ko: '네트워크입니다. 생략하면 주소에서 알아내며, 주소도 없으면 internal(192.168.90.0/24)입니다.',
  }),
  machines: field(list(guest, 1).check(z.maxLength(SITE_LIMITS.machines)), {
    en: 'The guests of the hypervisor.',
    ko: '하이퍼바이저의 가상 머신입니다.',
  }),
  disks: optional(list(disk).check(z.maxLength(SITE_LIMITS.disks)), { en: 'Empty disks.', ko: '빈 디스크입니다.' }),
});
