// Package myrooms is the "My rooms" page, which leads see as "Our rooms": rooms, and the requests that wait for an
// answer. It also has a host's page of one room, with its calendar, price and guests, and "Income and tax".
package myrooms
