/** Text never shrinks. Where it doesn't fit, the elements with the lowest `data-detail` are left out. */
export const DETAIL = {
  address: 1,
  aside: 2,
  helper: 3,
  groupMember: 4,
  reason: 5,
  role: 6,
  step: 7,
  resource: 8,
  resourceState: 9,
  fault: 10,
  namedResource: 11,
  trouble: 12,
  timer: 13,
  state: 14,
} as const;

const rankOf = (element: HTMLElement) => Number(element.dataset.detail);

/** The sets of elements that are hidden together, the least important first. */
function detailsIn(flow: HTMLElement): HTMLElement[][] {
  const elements = [...flow.querySelectorAll<HTMLElement>('[data-detail]')].reverse();
  elements.sort((a, b) => rankOf(a) - rankOf(b));
  // Half of a group's members would look like the whole group.
  return [
    ...Map.groupBy(elements, (each) =>
      rankOf(each) === DETAIL.groupMember ? each.parentElement?.firstElementChild : each,
    ).values(),
  ];
}

/**
 * Tightens the spacing of `flow`, and then hides details, until it is no higher than its parent. Its `.chip-more`
 * gets the number of hidden `data-counted` elements, plus those that weren't rendered at all, and their names as a tooltip.
 */
export function fitDetail(flow: HTMLElement, unrendered: number): void {
  const counter = flow.querySelector<HTMLElement>('.chip-more');
  const overflows = () => flow.offsetHeight > (flow.parentElement?.clientHeight ?? 0);
  const setHidden = (elements: Iterable<HTMLElement>, isHidden: boolean) => {
    for (const element of elements) element.hidden = isHidden;
    if (!counter) return;

    const counted = [...flow.querySelectorAll<HTMLElement>('[data-counted][hidden], [hidden] [data-counted]')];
    const total = unrendered + counted.length;
    counter.textContent = total === 0 ? '' : `+${total}`;
    counter.title = counted.map(({ dataset }) => dataset.counted).join(', ');
  };

  setHidden(flow.querySelectorAll<HTMLElement>('[hidden]'), false);
  delete flow.dataset.tight;
  if (!overflows()) return;

  flow.dataset.tight = '';
  const hidden: HTMLElement[][] = [];
  for (const detail of detailsIn(flow)) {
    if (!overflows()) break;
    setHidden(detail, true);
    hidden.unshift(detail);
  }

  // The last to go may have freed enough room for smaller ones.
  for (const detail of hidden.slice(1)) {
    setHidden(detail, false);
    if (overflows()) setHidden(detail, true);
  }
}
