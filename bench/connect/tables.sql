CREATE TABLE orders (
    id bigserial PRIMARY KEY,
    customer text DEFAULT md5(random()::text),
    quantity integer DEFAULT random() * 100,
    price numeric(10, 2) DEFAULT random() * 1000,
    placed timestamptz DEFAULT clock_timestamp()
);
CREATE TABLE copies (LIKE orders INCLUDING INDEXES);
