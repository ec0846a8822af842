import type { Catalog } from '../../../text/translated';
import type { OrderFailure } from '../../../world/shop';
import { and, list, type Names } from './name-lists';

type Failures = Record<OrderFailure['kind'], (failure: OrderFailure) => string>;

const en = {
  open: (nodes: Names) => `${and(nodes)} ${nodes.length === 1 ? 'takes' : 'take'} orders`,
  split: (nodes: Names) => (nodes.length === 2 ? 'Both nodes took orders' : `${and(nodes)} all took orders`),
  closed: {
    'no-route': () => 'Nobody answers at the shop’s address',
    'network-unreachable': () => 'Customers can’t reach the shop',
    timeout: ({ machine }) => `Customers get no answer from ${machine}`,
    'no-answer': ({ machine }) => `Customers get no answer from ${machine}`,
    refused: ({ machine }) => `${machine} refuses customers’ connections`,
    prohibited: ({ machine }) => `${machine}’s firewall rejects customers`,
    'http-error': ({ machine, status }) => `${machine} answers orders with HTTP ${status}`,
    'not-confirmed': ({ machine }) => `${machine} answers, but confirms no order`,
  } satisfies Failures as Failures,
};

const ko: typeof en = {
  open: (nodes) => `${list(nodes)}에서 주문을 받고 있습니다`,
  split: (nodes) =>
    nodes.length === 2 ? '두 노드가 따로 주문을 받았습니다' : `${list(nodes)}에서 따로 주문을 받았습니다`,
  closed: {
    'no-route': () => '쇼핑몰 주소에서 응답이 없습니다',
    'network-unreachable': () => '고객이 쇼핑몰에 접속할 수 없습니다',
    timeout: ({ machine }) => `${machine}에서 고객에게 응답하지 않습니다`,
    'no-answer': ({ machine }) => `${machine}에서 고객에게 응답하지 않습니다`,
    refused: ({ machine }) => `${machine}에서 고객의 연결을 거부합니다`,
    prohibited: ({ machine }) => `${machine}의 방화벽이 고객을 차단합니다`,
    'http-error': ({ machine, status }) => `${machine}에서 주문에 HTTP ${status} 오류로 응답합니다`,
    'not-confirmed': ({ machine }) => `${machine}에서 응답하지만 주문을 확정하지 않습니다`,
  },
};

export type ShopMessages = typeof en;

export const shopMessages: Catalog<ShopMessages> = { en, ko };
