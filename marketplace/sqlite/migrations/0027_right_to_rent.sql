-- The earliest day among the right to rent checks that count: 0 while an adult has none, NULL where none is needed.
ALTER TABLE booking ADD COLUMN rtr_on INTEGER;
