package main

import "settle.example/settle/scripts/unreached/testdata/example/shop"

func main() { shop.Open().Sell() }
