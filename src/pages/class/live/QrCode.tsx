import { useMemo } from 'react';
import { encode } from 'uqr';
import { useMessages } from '../../messages';
import { monitorMessages } from './messages';

export function QrCode({ link }: { link: string }) {
  const words = useMessages(monitorMessages);
  const { size, data } = useMemo(() => encode(link, { border: 4, ecc: 'M' }), [link]);
  const path = data.flatMap((row, y) => row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : ''))).join('');

  return (
    <svg viewBox={`0 0 ${size} ${size}`} role="img" aria-label={words.qr} shapeRendering="crispEdges">
      <path d={path} />
    </svg>
  );
}
