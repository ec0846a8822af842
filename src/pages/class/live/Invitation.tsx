import { useMemo, useState } from 'react';
import { encode } from 'uqr';
import { useMessages } from '../../messages';
import { monitorMessages } from './messages';

const isLoopback = (link: string) => /^(localhost$|127\.|\[::1\])/.test(new URL(link).hostname);

/** The students' link, large enough for a projector. */
export function Invitation({ links }: { links: readonly string[] }) {
  const words = useMessages(monitorMessages);
  // Behind a proxy, only this page knows the address that works.
  const offered = isLoopback(location.href)
    ? links
    : links.slice(0, 1).map((link) => new URL(`./${new URL(link).hash}`, location.href).href);
  const [chosen, choose] = useState(0);
  const link = offered[chosen] ?? offered[0] ?? '';
  const { size, path } = useMemo(() => {
    const { size, data } = encode(link, { border: 4, ecc: 'M' });
    return {
      size,
      path: data.flatMap((row, y) => row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : ''))).join(''),
    };
  }, [link]);
  return (
    <div className="invitation">
      <svg viewBox={`0 0 ${size} ${size}`} role="img" aria-label={words.qr} shapeRendering="crispEdges">
        <path d={path} />
      </svg>
      <p>{words.invitation}</p>
      <code>{link}</code>
      {offered.length > 1 && (
        <select aria-label={words.address} value={chosen} onChange={({ target }) => choose(Number(target.value))}>
          {offered.map((each, at) => (
            <option key={each} value={at}>
              {new URL(each).host}
            </option>
          ))}
        </select>
      )}
      {isLoopback(link) && <p className="is-warn">{words.loopback}</p>}
    </div>
  );
}
