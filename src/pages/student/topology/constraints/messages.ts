import type { Catalog } from '../../../../text/translated';

const en = {
  prefers: (id: string, node: string, score: string) => `${id} prefers ${node} (${score})`,
  avoids: (id: string, node: string, score: string) => `${id} avoids ${node} (${score})`,
  with: (id: string, other: string, score: string) => `${id} with ${other} (${score})`,
  apart: (id: string, other: string, score: string) => `${id} apart from ${other} (${score})`,
  order: (first: string, then: string) => `${first}, then ${then}`,
};

const ko: typeof en = {
  prefers: (id, node, score) => `${id}: ${node} 선호 (${score})`,
  avoids: (id, node, score) => `${id}: ${node} 회피 (${score})`,
  with: (id, other, score) => `${id}: ${other} 따라 배치 (${score})`,
  apart: (id, other, score) => `${id}: ${other} 피해 배치 (${score})`,
  order: (first, then) => `${first} 다음에 ${then}`,
};

export const constraintMessages: Catalog<typeof en> = { en, ko };
