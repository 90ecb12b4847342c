import { expect, test } from 'vitest';
import { createMask } from './mask.ts';

const variable = (name: string) => `\${${name}}`;

test('a long value is replaced by its name, and a short one stays', () => {
  const mask = createMask([
    ['TOKEN', 'a.b*c(d)e'],
    ['LONGER', 'a.b*c(d)e-f'],
    ['DEBUG', 'true'],
  ]);
  expect(mask('a.b*c(d)e a.b*c(d)e-f aXb*c(d)e true')).toBe(
    `${variable('TOKEN')} ${variable('LONGER')} aXb*c(d)e true`,
  );
});

test('the lines of a key and the password of a URL are masked alone, too', () => {
  const mask = createMask([
    ['KEY', 'first line of it\r\nsecond line of it'],
    ['URL', 'postgres://me:open-sesame@db/x'],
  ]);
  expect(mask('> second line of it')).toBe(`> ${variable('KEY')}`);
  expect(mask('password open-sesame')).toBe(`password ${variable('URL')}`);
});

test.each([
  ['DB_USER', 'postgres', 'postgres reads postgresql.conf', 'postgres reads postgresql.conf'],
  ['ROLE', 'Follower', 'Follower in term 3', 'Follower in term 3'],
  ['DB_PASSWORD', 'postgres', '-ppostgres reads postgresql.conf', '-p* reads postgresql.conf'],
  ['DB_PASSWORD', '4711', 'pin=4711 at 14711', 'pin=* at 14711'],
  ['ALLOW_EMPTY_PASSWORD', 'true', 'leads: true', 'leads: true'],
  ['DB', 'pg://me:postgres@db', 'postgresql, pg://me:postgres@n1', 'postgresql, pg://me:*@n1'],
  ['INNOCENT', 'xKqPzLmN', 'axKqPzLmNb', 'a*b'],
  ['INNOCENT', 'correcthorsebattery', 'mycorrecthorsebattery', 'my*'],
])('with %s=%s, "%s" becomes "%s"', (name, value, printed, saved) => {
  expect(createMask([[name, value]])(printed).replaceAll(variable(name), '*')).toBe(saved);
});
