import { beforeEach, expect, test, vi } from 'vitest';

import { hostedPage, publicPage } from '../src/embed/hosted-page.ts';

const SITE = 'https://example.edu/lab/';

beforeEach(() => void vi.stubGlobal('KVRAFT_SITE', SITE));

test('a page on a local address is named by its published address', () => {
  const own = [
    'http://localhost:5173/',
    'http://lab.localhost/kvraft/',
    'http://127.0.0.1:4173/some/course/',
    'http://127.1/',
    'http://[::1]:8000/',
    'http://0.0.0.0:8000/',
    'file:///home/teacher/dist/',
  ];
  for (const page of own) expect([page, publicPage(page)]).toEqual([page, SITE]);
});

test('a page on a public address keeps it', () => {
  const theirs = ['https://a.edu/lab/', 'http://192.168.1.7:5173/', 'https://localhost.example/', 'http://127.example.edu/'];
  for (const page of theirs) expect(publicPage(page)).toBe(page);
});

test('a build without a site names no other page than its own', () => {
  const copied = 'https://a.edu/notes/kvraft/kvraft-lab.js';
  expect([hostedPage(copied), hostedPage(undefined)]).toEqual([SITE, SITE]);
  vi.stubGlobal('KVRAFT_SITE', '');
  expect([hostedPage(copied), hostedPage(undefined)]).toEqual(['', '']);
  expect(hostedPage('https://a.edu/lab/embed/kvraft-lab.js')).toBe('https://a.edu/lab/');
  expect(publicPage('http://localhost:5173/')).toBe('http://localhost:5173/');
});
