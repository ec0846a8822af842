const COUNT_WORDS: Readonly<Record<number, readonly [en: string, ko: string]>> = {
  2: ['both|two', '두|양쪽'],
  3: ['three', '세'],
  4: ['four', '네'],
  5: ['five', '다섯'],
};

/** "The other two nodes" are a part of the cluster, and "node2 노드" and "모두 노드" count nothing. */
const NOT_A_PART = '(?<!\\b(other|remaining|first|last) |(나머지|다른|남은) |\\w|모)';

/** Whether a text says that there are so many nodes. */
export function givesNodeCount(text: string, count: number): boolean {
  const [en, ko] = COUNT_WORDS[count] ?? [count, count];
  const forms = [
    `${NOT_A_PART}(${en})[ -](?!other |remaining |surviving )(\\w+ )?(\\d+ )?(nodes?|servers|machines|hosts)\\b`,
    `\\b${count}[ -]node`,
    `${NOT_A_PART}(${ko}|${count}) ?노드`,
    `(노드|서버)[^.\\n]* ${NOT_A_PART}(${ko}|${count}) ?대`,
  ];
  return new RegExp(forms.join('|'), 'i').test(text);
}
