import * as z from 'zod/mini';
import { LIMITS } from './limits';
import { field, list, optional } from './schema-fields';

/** Customers have no name server, so the host is an IPv4 address. */
const url = z
  .string()
  .check(z.maxLength(LIMITS.expression), z.regex(/^http:\/\/\d{1,3}(\.\d{1,3}){3}(:\d{1,4})?(\/\S*)?$/));

export const customersSchema = z
  .strictObject({
    order: field(url, {
      en: "The http URL at which an order is placed, with an IPv4 address. The word ORDER stands for the order's name.",
      ko: '주문을 보낼 http URL이며 호스트는 IPv4 주소로 씁니다. ORDER 자리에 주문 이름이 들어갑니다.',
    }),
    form: optional(z.string().check(z.maxLength(LIMITS.expression)), {
      en: 'The form that is posted to that URL, such as item=ORDER. Without it, an order is a GET request.',
      ko: '그 URL에 POST로 보낼 폼입니다. 예: item=ORDER. 생략하면 GET으로 주문합니다.',
    }),
    list: field(url, {
      en: 'The URL of the page that lists all orders.',
      ko: '모든 주문을 보여 주는 페이지의 URL입니다.',
    }),
    earlier: optional(list(z.string().check(z.regex(/^\d{4,9}-[a-z]{3,20}$/))), {
      en: 'The orders that the shop has when the lab begins, named like 1001-tea. They must not be lost either.',
      ko: '실습을 시작할 때 이미 받아 둔 주문이며 이름은 1001-tea처럼 씁니다. 이 주문도 잃으면 안 됩니다.',
    }),
  })
  .check(z.refine(({ order, form = '' }) => `${order} ${form}`.includes('ORDER'), 'order or form must contain ORDER'));
