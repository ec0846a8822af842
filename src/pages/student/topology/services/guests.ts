import type { ResourceView } from '../../../../views/cluster-view';

export const isGuestResource = ({ agent }: ResourceView): boolean => agent?.endsWith(':VirtualDomain') ?? false;
