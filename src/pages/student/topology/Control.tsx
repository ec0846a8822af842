import type { ComponentProps } from 'react';

/** A button, or in a read-only drawing a plain element that looks the same. */
export function Control({ onClick, ...props }: Omit<ComponentProps<'button'>, 'ref' | 'type'>) {
  if (onClick) return <button type="button" onClick={onClick} {...props} />;
  // A label replaces the content for screen readers, which needs a role.
  return <span role={props['aria-label'] === undefined ? undefined : 'img'} {...props} />;
}
