import { Icon } from '../../shared/ui/icons';

export const BoardIcon = () => (
  <Icon>
    <path d="M1.5 2.5h13M2.5 2.5v8h11v-8M8 10.5v1.5l-3 2.5M8 12l3 2.5M5 8l2-2.2 1.6 1.4L11 4.8" />
  </Icon>
);
export const PencilIcon = () => (
  <Icon>
    <path d="M2.5 13.5l.7-3.2 7.8-7.8 2.5 2.5-7.8 7.8zM9.3 4.2l2.5 2.5" />
  </Icon>
);
export const ClockIcon = () => (
  <Icon>
    <circle cx="8" cy="8" r="6" />
    <path d="M8 4.5V8l2.5 1.5" />
  </Icon>
);
export const FlagIcon = () => (
  <Icon>
    <path d="M3.5 14V2.5h9l-2 3 2 3h-9" />
  </Icon>
);
