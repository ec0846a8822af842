import type { ReactNode } from 'react';

export function Icon({ children }: { children: ReactNode }) {
  return (
    <svg className="icon" viewBox="0 0 16 16" aria-hidden="true">
      {children}
    </svg>
  );
}

export const PauseIcon = () => (
  <Icon>
    <path d="M5 3v10M11 3v10" />
  </Icon>
);
export const PlayIcon = () => (
  <Icon>
    <path d="M4.5 3l8 5-8 5z" className="filled" />
  </Icon>
);
export const ThemeIcon = () => (
  <Icon>
    <circle cx="8" cy="8" r="5.5" />
    <path d="M8 2.5a5.5 5.5 0 0 1 0 11z" className="filled" />
  </Icon>
);
export const MoreIcon = () => (
  <Icon>
    <circle cx="3" cy="8" r="1.2" className="filled" />
    <circle cx="8" cy="8" r="1.2" className="filled" />
    <circle cx="13" cy="8" r="1.2" className="filled" />
  </Icon>
);
export const SearchIcon = () => (
  <Icon>
    <circle cx="7" cy="7" r="4.5" />
    <path d="M10.5 10.5L14 14" />
  </Icon>
);
export const CopyIcon = () => (
  <Icon>
    <path d="M5.5 5.5h8v8h-8zM10.5 5.5v-3h-8v8h3" />
  </Icon>
);
export const TypeIcon = () => (
  <Icon>
    <path d="M2 4l4 4-4 4M8 12.5h6" />
  </Icon>
);
export const ListIcon = () => (
  <Icon>
    <path d="M2.5 4h1M6 4h8M2.5 8h1M6 8h8M2.5 12h1M6 12h8" />
  </Icon>
);
export const BookIcon = () => (
  <Icon>
    <path d="M8 4v9.5M8 4C6.5 2.7 4 2.5 1.5 3v9.5C4 12 6.5 12.2 8 13.5 9.5 12.2 12 12 14.5 12.5V3C12 2.5 9.5 2.7 8 4" />
  </Icon>
);
