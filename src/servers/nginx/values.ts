/** The values that nginx 1.22 accepts, as `nginx -t` showed for each directive. */
import { namesIn } from '../../kernel/support';
import { type Directive, emergency } from './syntax';

type Complaint = (name: string, value: string) => string;

export const TIME = /^(\d+(ms|[smhdwMy]) *)*\d*$/;
export const SIZE = /^\d+[km]?$/i;

const invalidValue: Complaint = (name) => `"${name}" directive invalid value`;
const invalidNumber: Complaint = (name) => `"${name}" directive invalid number`;
const invalidChoice: Complaint = (_name, value) => `invalid value "${value}"`;

const TYPES: readonly (readonly [names: string, form: RegExp, Complaint])[] = [
  [
    `client_body_in_single_buffer gzip gzip_vary log_not_found log_subrequest multi_accept proxy_buffering sendfile
    tcp_nodelay tcp_nopush`,
    /^(on|off)$/i,
    (name, value) => `invalid value "${value}" in "${name}" directive, it must be "on" or "off"`,
  ],
  [
    `gzip_comp_level keepalive_requests server_names_hash_bucket_size server_names_hash_max_size types_hash_bucket_size
    types_hash_max_size worker_aio_requests worker_rlimit_nofile`,
    /^\d+$/,
    invalidNumber,
  ],
  ['worker_priority', /^[+-]?\d+$/, invalidNumber],
  [
    `client_body_timeout client_header_timeout keepalive_time keepalive_timeout proxy_connect_timeout
    proxy_next_upstream_timeout proxy_read_timeout proxy_send_timeout send_timeout worker_shutdown_timeout`,
    TIME,
    invalidValue,
  ],
  ['client_body_buffer_size client_header_buffer_size gzip_min_length proxy_buffer_size', SIZE, invalidValue],
  ['client_max_body_size worker_rlimit_core', /^\d+[kmg]?$/i, invalidValue],
  ['gzip_buffers proxy_buffers', /^\d+$/, invalidValue],
  ['worker_processes', /^(auto|\d+)$/, invalidValue],
  ['worker_connections', /^\d+$/, (_name, value) => `invalid number "${value}"`],
  ['keepalive', /^0*[1-9]\d*$/, (name, value) => `invalid value "${value}" in "${name}" directive`],
  ['gzip_http_version proxy_http_version', /^1\.[01]$/, invalidChoice],
  ['client_body_in_file_only', /^(on|off|clean)$/i, invalidChoice],
  ['gzip_static', /^(on|off|always)$/i, invalidChoice],
  ['server_tokens', /^(on|off|build)$/i, invalidChoice],
  ['return', /^(\d{1,3}$|https?:\/\/|\$scheme)/, (_name, value) => `invalid return code "${value}"`],
];

export function checkValue({ name, values: [value = ''], place }: Directive): void {
  for (const [names, form, complaint] of TYPES) {
    if (namesIn(names).includes(name) && !form.test(value)) emergency(complaint(name, value), place);
  }
}
